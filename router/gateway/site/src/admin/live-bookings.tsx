// The bookings and orders of the whole cluster as they happen.
import { useEffect, useState } from "preact/hooks";
import { isRefusal, pause, read } from "@/api/client";
import type { Schemas } from "@/api/types";
import { formatAs, localZone } from "@/lib/dates";
import { Section } from "@/owner/parts/section";
import { Empty, Loading, Table } from "@/ui/page";

const SHOWN = 8;
const WAIT_MS = 10_000;

interface Feed {
  count: number;
  latest: Schemas["FeedEvent"][];
  interrupted: boolean;
}

async function follow(signal: AbortSignal, report: (feed: Feed) => void) {
  let feed: Feed = { count: 0, latest: [], interrupted: false };
  let cursor: string | undefined;
  while (!signal.aborted) {
    try {
      const wait_ms = cursor && !feed.interrupted ? WAIT_MS : 0;
      const page = await read(
        "/v1/events",
        { kinds: ["reservation", "order"], cursor, wait_ms },
        { signal, timeoutMs: 2 * WAIT_MS },
      );
      const latest = [...page.events, ...feed.latest].sort((a, b) => b.at.localeCompare(a.at)).slice(0, SHOWN);
      feed = { count: feed.count + page.events.length, latest, interrupted: false };
      cursor = page.cursor;
    } catch (error) {
      if (isRefusal(error, "COMPACTED") || isRefusal(error, "CURSOR_AHEAD")) cursor = undefined;
      feed = { ...feed, interrupted: true };
    }
    if (!signal.aborted) report(feed);
    await pause(feed.interrupted ? 2000 : 300);
  }
}

export function LiveBookings() {
  const [feed, setFeed] = useState<Feed | undefined>(undefined);
  useEffect(() => {
    const controller = new AbortController();
    void follow(controller.signal, setFeed);
    return () => controller.abort();
  }, []);
  return (
    <Section
      title="Bookings and orders, live"
      help="Switch a node off, book something in another tab, and watch it arrive here."
    >
      {feed?.interrupted && <p class="notice warning">The feed is interrupted.</p>}
      {!feed ? (
        <Loading />
      ) : feed.count === 0 ? (
        <Empty>Nothing has been booked since you opened this page.</Empty>
      ) : (
        <>
          <p>Changes since you opened this page: {feed.count}. The latest:</p>
          <Table label="Latest changes">
            <tbody>
              {feed.latest.map(event => (
                <tr key={`${event.entity} ${event.seq}`}>
                  <td>{formatAs(event.at, { timeStyle: "medium" }, localZone)}</td>
                  <td>
                    {event.kind === "order" ? `Order ${event.order_state}` : `Booking ${event.reservation_state}`}
                  </td>
                </tr>
              ))}
            </tbody>
          </Table>
        </>
      )}
    </Section>
  );
}

// One connection to a portal, with the result of its last fetch.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { formatTime } from "@/lib/dates";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { useLinkStopped } from "../parts/link";
import type { Calendar } from "./address";

function Status({ calendar }: { calendar: Calendar }) {
  const { zone } = useProvider();
  const { url, requested, fetched_at, synced_at, error, conflicts } = calendar;
  if (!url) return <Badge>Export only</Badge>;
  return (
    <>
      {requested ? (
        <Badge tone="info">Waiting for a fetch</Badge>
      ) : error ? (
        <Badge tone="warning">Problem</Badge>
      ) : (
        conflicts === 0 && <Badge tone="success">Up to date</Badge>
      )}{" "}
      {conflicts > 0 && <Badge tone="danger">{conflicts === 1 ? "1 conflict" : `${conflicts} conflicts`}</Badge>}
      {error && <small class="user-text">{error.charAt(0).toUpperCase() + error.slice(1)}.</small>}
      {fetched_at && <small>Last fetch: {formatTime(fetched_at, zone)}</small>}
      {error && synced_at && <small>Last success: {formatTime(synced_at, zone)}</small>}
    </>
  );
}

export function PortalRow({ calendar, title, onOpen }: { calendar: Calendar; title: string; onOpen: () => void }) {
  const { id, url, empty, stays, key, maker } = calendar;
  const stopped = useLinkStopped(id, maker !== undefined);
  const fetchNow = (accept_empty = false) => write("post", "/v1/calendars/{id}/fetch", { id }, { accept_empty });
  async function acceptEmpty() {
    const text =
      "If the portal's calendar is still empty, its future bookings are cancelled here and go on sale again.";
    if (await confirm({ title: "Is the portal really empty?", text, button: "Free the dates", danger: true }))
      await fetchNow(true);
  }
  return (
    <tr class="calendar-row">
      <th scope="row">{title}</th>
      <td class="calendar-status">
        {stopped && <Badge tone="danger">Your link has stopped</Badge>} {key && !maker && <Badge>Maker unknown</Badge>}{" "}
        <Status calendar={calendar} />
      </td>
      <td class="number">{stays}</td>
      <td>
        <div class="row end">
          {empty && <ActionButton onClick={acceptEmpty}>It really is empty</ActionButton>}
          {url && (
            <ActionButton label={`Fetch now: ${title}`} onClick={() => fetchNow()}>
              Fetch now
            </ActionButton>
          )}
          <button type="button" aria-label={`Links and settings: ${title}`} onClick={onOpen}>
            Links and settings
          </button>
        </div>
      </td>
    </tr>
  );
}

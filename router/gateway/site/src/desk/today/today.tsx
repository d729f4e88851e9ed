// The desk's day: arrivals, guests in the house, departures, and what waits for an answer.
import { useState } from "preact/hooks";
import { readAll } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useQueryString, withQuery } from "@/lib/address";
import { formatDay } from "@/lib/dates";
import { money } from "@/lib/money";
import { ConflictNotice } from "@/owner/calendars/conflicts";
import { Badge, Empty, Loaded, Page, Tabs } from "@/ui/page";
import { StageButtons, TaskDialog, type Task } from "../booking/actions";
import { BookingTable, saveBookings } from "../bookings/table";
import { needsAttention } from "../money/methods";
import { momentText, type Booking } from "../shared/bookings";
import { DayPicker, useDay, useToday } from "../shared/days";
import { ExportButton } from "../shared/export";
import { isBefore, readDay, readOpen } from "./lists";

const PAGE_ROWS = 20;

const lists = [
  { key: "arrivals", name: "Arrivals", empty: "Nobody arrives on this day." },
  { key: "house", name: "In house", empty: "Nobody is in the house." },
  { key: "departures", name: "Departures", empty: "Nobody leaves on this day." },
  { key: "requests", name: "Requests", empty: "No request waits for your answer." },
  { key: "holds", name: "Holds", empty: "Nothing is on hold." },
  { key: "waiting", name: "Waiting list", empty: "Nobody is on the waiting list." },
] as const;

function Pager({ page, rows }: { page: number; rows: number }) {
  const [, setQuery] = useQueryString();
  if (rows <= PAGE_ROWS) return null;
  const last = Math.min(page * PAGE_ROWS, rows);
  return (
    <div class="row no-print">
      <span>
        {(page - 1) * PAGE_ROWS + 1}–{last} of {rows}
      </span>
      <button class="small" disabled={page === 1} onClick={() => setQuery({ page: page - 1 })}>
        Previous
      </button>
      <button class="small" disabled={last === rows} onClick={() => setQuery({ page: page + 1 })}>
        Next
      </button>
    </div>
  );
}

/** Money that the desk still has to hand back, also for bookings that are in none of the lists. */
function Refunds() {
  const provider = useProvider();
  const load = () => readAll("/v1/payments", { provider: provider.id, stuck: true }, page => page.payments);
  const payments = useQuery(load, [provider.id]).data?.filter(needsAttention);
  if (!payments?.length) return null;
  return (
    <p class="notice warning row no-print">
      Refunds to hand back:
      {payments.map(({ id, kind, about, step, currency }) => (
        <a key={id} href={staffUrl(provider, `/${kind === "order" ? "orders" : "bookings"}/${about}`)}>
          {money(step?.amount_minor ?? 0, currency)}
        </a>
      ))}
    </p>
  );
}

export default function Today() {
  const provider = useProvider();
  const [query] = useQueryString();
  const [task, setTask] = useState<Task | undefined>(undefined);
  const day = useDay();
  const today = useToday();
  const dayQuery = useQuery(() => readDay(provider.id, day, today), [provider.id, day, today]);
  const openQuery = useQuery(() => readOpen(provider.id, today), [provider.id, today]);
  const all = { ...dayQuery.data, ...openQuery.data };
  const list = lists.find(({ key }) => key === query.list) ?? lists[0];
  const source = lists.indexOf(list) < 3 ? dayQuery : openQuery;
  const rows = all[list.key];
  const pages = Math.ceil((rows?.length ?? 0) / PAGE_ROWS);
  const page = Math.max(1, Math.min(Math.floor(Number(query.page)) || 1, pages));

  const urlOf = (key: string) => withQuery(staffUrl(provider, "/today"), { list: key, day: query.day });
  const tabs = lists.map(({ key, name }): [string, string] => [
    urlOf(key),
    all[key] ? `${name} (${all[key].length})` : name,
  ]);
  const remark = ({ stage, from, to, hold_expires_at }: Booking) => {
    if (stage === "confirmed" && isBefore(from, today, provider.zone)) return <Badge tone="warning">Late</Badge>;
    if (stage === "checked_in" && isBefore(to, today, provider.zone)) return <Badge tone="warning">Overdue</Badge>;
    const expires = (stage === "held" || stage === "requested") && hold_expires_at;
    return expires && <small>until {momentText(expires, provider.zone)}</small>;
  };
  // An arrival that is checked in gets no "Check out" in the place where "Check in" has just been.
  const actions = (booking: Booking) =>
    list.key === "arrivals" && booking.stage === "checked_in" && !booking.from?.includes("T") ? null : (
      <StageButtons booking={booking} onTask={setTask} inRow />
    );
  const left = (key: "arrivals" | "departures", stage: string) => all[key]?.filter(one => one.stage === stage).length;
  return (
    <Page
      title={day === today ? `Today: ${formatDay(day)}` : formatDay(day)}
      actions={
        <>
          {day === today && dayQuery.data && (
            <span class="muted">
              {left("arrivals", "confirmed")} to check in, {left("departures", "checked_in")} to check out
            </span>
          )}
          <DayPicker step={1} />
          {rows && <ExportButton onClick={() => saveBookings(`${list.key}-${day}`, rows, provider)} />}
        </>
      }
    >
      <ConflictNotice />
      <div class="row between desk-lists">
        <Tabs label="Lists of the day" tabs={tabs} current={urlOf(list.key)} />
        <Pager page={page} rows={rows?.length ?? 0} />
      </div>
      <Loaded query={{ ...source, data: rows }}>
        {bookings =>
          bookings.length === 0 ? (
            <Empty>{list.empty}</Empty>
          ) : (
            <BookingTable
              label={list.name}
              bookings={bookings.slice((page - 1) * PAGE_ROWS, page * PAGE_ROWS)}
              remark={remark}
              actions={actions}
            />
          )
        }
      </Loaded>
      <Refunds />
      {task && <TaskDialog task={task} onClose={() => setTask(undefined)} />}
    </Page>
  );
}

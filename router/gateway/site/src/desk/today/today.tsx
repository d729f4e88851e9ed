// The desk's day: arrivals, guests in the house, departures, and what waits for an answer.
import { useEffect, useState } from "preact/hooks";
import { isVenue, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import { useQueryString, withQuery } from "@/lib/address";
import { formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ConflictNotice } from "@/owner/calendars/conflicts";
import { Badge, Empty, Loaded, Page, Tabs } from "@/ui/page";
import { StageButtons, TaskDialog, type Task } from "../booking/actions";
import { BookingTable, saveBookings } from "../bookings/table";
import { isAwaited, momentText, type Booking } from "../shared/bookings";
import { DayPicker, useDay, useToday } from "../shared/days";
import { ExportButton } from "../shared/export";
import { isBefore, readDay, readOpen, type DayList } from "./lists";

const PAGE_ROWS = 20;
const PAGES_MAX = 5000; // the server takes no larger offset

const lists = () =>
  [
    { key: "arrivals", name: t("Arrivals"), empty: t("Nobody arrives on this day.") },
    { key: "house", name: t("In house"), empty: t("Nobody is in the house.") },
    { key: "departures", name: t("Departures"), empty: t("Nobody leaves on this day.") },
    { key: "requests", name: t("Requests"), empty: t("No request waits for your answer.") },
    { key: "holds", name: t("Holds"), empty: t("Nothing is on hold.") },
    { key: "waiting", name: t("Waiting list"), empty: t("Nobody is on the waiting list.") },
  ] as const;

type Key = ReturnType<typeof lists>[number]["key"];
const dayLists: Partial<Record<Key, DayList>> = { arrivals: "arrivals", house: "in_house", departures: "departures" };

const venueWords = (): Partial<Record<Key, { name: string; empty: string }>> => ({
  arrivals: { name: t("Starting"), empty: t("No booking starts on this day.") },
  house: { name: t("In progress"), empty: t("No booking is in progress.") },
  departures: { name: t("Ending"), empty: t("No booking ends on this day.") },
});

function Pager({ page, rows }: { page: number; rows: number }) {
  const [, setQuery] = useQueryString();
  if (rows <= PAGE_ROWS) return null;
  const last = Math.min(page * PAGE_ROWS, rows);
  return (
    <div class="row no-print">
      <span>{t("{number}–{last} of {rows}", { number: (page - 1) * PAGE_ROWS + 1, last, rows })}</span>
      <button class="small" disabled={page === 1} onClick={() => setQuery({ page: page - 1 })}>
        {t("Previous")}
      </button>
      <button class="small" disabled={last === rows} onClick={() => setQuery({ page: page + 1 })}>
        {t("Next")}
      </button>
    </div>
  );
}

export default function Today() {
  const provider = useProvider();
  const [query, setQuery] = useQueryString();
  const [task, setTask] = useState<Task | undefined>(undefined);
  const seesMoney = useSeesMoney();
  const day = useDay();
  const today = useToday();
  const worded = lists().map(one => ({ ...one, ...(isVenue(provider) && venueWords()[one.key]) }));
  const list = worded.find(({ key }) => key === query.list) ?? worded[0] ?? lists()[0];
  const dayList = dayLists[list.key];
  const asked = Math.min(Math.max(1, Math.floor(Number(query.page)) || 1), PAGES_MAX);
  const offset = dayList ? (asked - 1) * PAGE_ROWS : 0;
  const dayQuery = useQuery(
    () => readDay(provider.id, day, dayList ?? "arrivals", offset, dayList ? PAGE_ROWS : 0),
    [provider.id, day, today, dayList, offset],
    { keepPrevious: true },
  );
  const openQuery = useQuery(() => readOpen(provider.id, today), [provider.id, today]);
  const counts = dayQuery.data?.day === day ? dayQuery.data : undefined;
  const openOf = (key: Key) =>
    key === "requests" || key === "holds" || key === "waiting" ? openQuery.data?.[key] : undefined;
  const lengthOf = (key: Key) => (dayLists[key] ? counts?.[dayLists[key]] : openOf(key)?.length);
  const length = lengthOf(list.key);
  const page = Math.max(1, Math.min(asked, Math.ceil((length ?? Infinity) / PAGE_ROWS)));
  // The last row of the last page may have left the list.
  useEffect(() => {
    if (page < asked) setQuery({ page });
  }, [page, asked]);
  const source = dayList ? dayQuery : openQuery;
  const dayRows = dayQuery.loading || page < asked ? undefined : dayQuery.data?.rows;
  const rows = dayList ? dayRows : openOf(list.key)?.slice((page - 1) * PAGE_ROWS, page * PAGE_ROWS);
  const save = async () => {
    const all = dayList ? (await readDay(provider.id, day, dayList, 0, Infinity)).rows : openOf(list.key);
    await saveBookings(`${list.key}-${day}`, all ?? [], provider, seesMoney);
  };

  const urlOf = (key: string) => withQuery(staffUrl(provider, "/today"), { list: key, day: query.day });
  const tabs = worded.map(({ key, name }): [string, string] => [
    urlOf(key),
    lengthOf(key) === undefined ? name : `${name} (${lengthOf(key)})`,
  ]);
  const remark = ({ stage, from, to, hold_expires_at, replaces }: Booking) => {
    if (stage === "confirmed" && isBefore(from, today, provider.zone)) return <Badge tone="warning">{t("Late")}</Badge>;
    if (stage === "checked_in" && isBefore(to, today, provider.zone))
      return <Badge tone="warning">{t("Overdue")}</Badge>;
    const expires = (stage === "held" || stage === "requested") && hold_expires_at;
    return (
      expires && (
        <small>
          {replaces && `${t("change of a booking")}, `}
          {t("until {time}", { time: momentText(expires, provider.zone) })}
        </small>
      )
    );
  };
  // An arrival that is checked in gets no "Check out" in the place where "Check in" has just been.
  const actions = (booking: Booking) =>
    list.key === "arrivals" &&
    booking.stage === "checked_in" &&
    !booking.from?.includes("T") &&
    !isAwaited(booking, provider.zone) ? null : (
      <StageButtons booking={booking} onTask={setTask} inRow />
    );
  return (
    <Page
      title={day === today ? t("Today: {date}", { date: formatDay(day) }) : formatDay(day)}
      actions={
        <>
          {day === today && counts && (
            <span class="muted">
              {t("{to_check_in} to check in, {to_check_out} to check out", {
                to_check_in: counts.to_check_in,
                to_check_out: counts.to_check_out,
              })}
            </span>
          )}
          <DayPicker step={1} />
          {provider.kind === "hotel" && (
            <a class="button" href={staffUrl(provider, "/extras")}>
              {t("Breakfast list")}
            </a>
          )}
          {rows && <ExportButton onClick={save} />}
        </>
      }
    >
      <ConflictNotice />
      <div class="row between desk-lists">
        <Tabs label={t("Lists of the day")} tabs={tabs} current={urlOf(list.key)} />
        <Pager page={page} rows={length ?? 0} />
      </div>
      <Loaded query={{ ...source, data: rows }}>
        {bookings =>
          bookings.length === 0 ? (
            <Empty>{list.empty}</Empty>
          ) : (
            <BookingTable label={list.name} bookings={bookings} remark={remark} actions={actions} />
          )
        }
      </Loaded>
      {day === today && list.key === "departures" && counts && counts.overdue_days <= 1 && (
        <small>
          {t("Guests who should have left on earlier days may be missing here. Look for them under Bookings.")}
        </small>
      )}
      {task && <TaskDialog task={task} onClose={() => setTask(undefined)} />}
    </Page>
  );
}

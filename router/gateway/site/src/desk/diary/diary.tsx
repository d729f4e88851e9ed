// /staff/PROVIDER/diary: the bookings of a club, a hall or a band by day, week and month.
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import { useQueryString, withQuery } from "@/lib/address";
import { addDays, daysFrom, daysOfMonth, formatDay, formatMonth, formatShortDay, weekdayOf } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ConflictNotice } from "@/owner/calendars/conflicts";
import { hasDates } from "@/owner/parts/words";
import { UnsharedNotice } from "@/owner/resources/unshared";
import { Loaded, Page } from "@/ui/page";
import { DayPicker, useDay } from "../shared/days";
import { stepMinutes, useOffers } from "../shared/offers";
import { useBusinessToday } from "./business-day";
import { CloseButton } from "./close-dialog";
import { Closures } from "./closures";
import { DiaryDay } from "./day";
import { entriesOn, EntryCard, readDiary, type Entry } from "./entries";
import "./diary.css";

const views = ["day", "week", "month"] as const;
type View = (typeof views)[number];

const ENTRIES_IN_MONTH = 3;

function Days({ days, entries }: { days: string[]; entries: Entry[] }) {
  const provider = useProvider();
  const present = useBusinessToday(provider);
  const most = days.length > 7 ? ENTRIES_IN_MONTH : Infinity;
  return (
    <ol class="plain-list diary-days">
      {days.map(day => {
        const own = entriesOn(entries, day, provider);
        const url = withQuery(staffUrl(provider, "/diary"), { view: "day", day });
        return (
          <li key={day} style={{ "--weekday": weekdayOf(day) + 1 }} aria-current={day === present ? "date" : undefined}>
            <a class="diary-date" href={url}>
              {formatShortDay(day)}
            </a>
            {own.slice(0, most).map((entry, index) => (
              <EntryCard key={index} entry={entry} day={day} />
            ))}
            {own.length > most && <a href={url}>{t("{count} more", { count: own.length - most })}</a>}
          </li>
        );
      })}
    </ol>
  );
}

function DiaryPage({ offers }: { offers: Offer[] }) {
  const provider = useProvider();
  const [query, setQuery] = useQueryString();
  const present = useBusinessToday(provider);
  const day = useDay(present);
  const usual: View = !offers.some(stepMinutes) ? "month" : provider.kind === "sports_club" ? "day" : "week";
  const view = views.find(one => one === query.view) ?? usual;
  const monday = addDays(day, -weekdayOf(day));
  const days = { day: [day], week: daysFrom(monday, 7), month: daysOfMonth(day) }[view];
  const subtitle = {
    day: formatDay(day),
    week: `${formatShortDay(monday)} – ${formatDay(addDays(monday, 6))}`,
    month: formatMonth(day),
  }[view];
  const diary = useQuery(
    () => readDiary(provider, offers, days),
    [days, offers.map(({ id, version }) => [id, version])],
  );
  const actions = (
    <>
      {views.map(one => (
        <button key={one} aria-pressed={one === view} onClick={() => setQuery({ view: one })}>
          {{ day: t("Day"), week: t("Week"), month: t("Month") }[one]}
        </button>
      ))}
      <DayPicker step={view === "month" ? view : days.length} usual={present} />
      {offers.length > 0 && <CloseButton day={day} />}
    </>
  );
  return (
    <Page title={t("Diary")} subtitle={subtitle} actions={actions}>
      <ConflictNotice />
      <UnsharedNotice />
      <Closures blocks={diary.data?.blocks} />
      <Loaded query={diary}>
        {({ entries, units }) =>
          view === "day" ? (
            <DiaryDay day={day} offers={offers} units={units} nearby={entries} />
          ) : (
            <Days days={days} entries={entries} />
          )
        }
      </Loaded>
    </Page>
  );
}

export default function Diary() {
  return <Loaded query={useOffers()}>{offers => <DiaryPage offers={offers.filter(hasDates)} />}</Loaded>;
}

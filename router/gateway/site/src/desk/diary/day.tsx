// One day of the diary: a column for each court or hall, and a row for each hour that is open or booked.
import { staffUrl, useProvider } from "@/api/provider";
import type { Offer, Provider } from "@/api/types";
import { minuteOf } from "@/guest/shared/item-fields";
import { hasSessions, unitText } from "@/guest/shared/items";
import { withQuery } from "@/lib/address";
import { addDays, addMinutes, daysBetween, formatClock, isDay, timeAt } from "@/lib/dates";
import { appliesOn } from "@/lib/weekly";
import { resourcesOf } from "@/owner/resources/sharing";
import { Empty, Table } from "@/ui/page";
import { hourAxis, ms, overlaps, type Unit } from "../plan/model";
import type { Period } from "../shared/bookings";
import { stepMinutes } from "../shared/offers";
import { EntryCard, type Entry } from "./entries";

interface Column {
  offer: Offer;
  unit?: string;
}

/** The opening hours that begin on a day, in minutes since its midnight. */
function openingOn({ opening: { times = [], exceptions = [] } = {} }: Provider, day: string) {
  const special = exceptions.filter(({ first_day, last_day = first_day }) => first_day <= day && day <= last_day);
  if (special.length > 0) return special.some(({ to_minute }) => to_minute === undefined) ? [] : special;
  return times.length > 0 ? times.filter(time => appliesOn(time, day)) : [{ from_minute: 0, to_minute: 1440 }];
}

function hoursOf(provider: Provider, day: string, entries: Entry[]) {
  const isOpen = (on: string, minute: number) =>
    openingOn(provider, on).some(
      ({ from_minute = 0, to_minute = 0 }) => from_minute < minute + 60 && minute < to_minute,
    );
  const midnight = timeAt(day, "00:00", provider.zone);
  return hourAxis(day, provider.zone)
    .columns.map(({ label }, index) => ({
      label,
      from: addMinutes(midnight, index * 60),
      to: addMinutes(midnight, (index + 1) * 60),
    }))
    .filter(
      hour =>
        isOpen(day, minuteOf(hour.label)) ||
        isOpen(addDays(day, -1), minuteOf(hour.label) + 1440) ||
        entries.some(entry => !isDay(entry.from) && overlaps(entry, hour)),
    );
}

const isIn = (entry: Entry, { offer, unit }: Column) =>
  unit ? entry.units.includes(unit) : entry.offer.id === offer.id;

/** An entry of another offer that takes the same resource. A class takes it once, however many have booked. */
const reaches = (entry: Entry, { offer, unit }: Column) =>
  entry.offer.id !== offer.id &&
  !hasSessions(offer) &&
  !(entry.booking && hasSessions(entry.offer)) &&
  [...entry.units, ...resourcesOf(entry.offer)].some(name => name === unit || resourcesOf(offer).includes(name));

const titleOf = ({ offer, unit }: Column) => (unit ? unitText(unit, offer) : offer.name);

function isDuring(entry: Entry, hour: Period & { label: string }): boolean {
  if (!isDay(entry.from)) return overlaps(entry, hour);
  const { from_minute = 0, to_minute = 1440 } = entry.offer.use?.day_period ?? {};
  return (
    daysBetween(entry.from, entry.to) > 1 ||
    (from_minute < minuteOf(hour.label) + 60 && minuteOf(hour.label) < to_minute)
  );
}

export function DiaryDay({
  day,
  offers,
  units,
  entries,
}: {
  day: string;
  offers: Offer[];
  units: Unit[];
  entries: Entry[];
}) {
  const provider = useProvider();
  const columns = offers
    .filter(offer => stepMinutes(offer) && (!hasSessions(offer) || entries.some(entry => entry.offer.id === offer.id)))
    .flatMap((offer): Column[] =>
      offer.units
        ? units.filter(unit => unit.offer === offer.id).map(({ name }) => ({ offer, unit: name }))
        : [{ offer }],
    );
  const hours = columns.length > 0 ? hoursOf(provider, day, entries) : [];
  const apart = entries.filter(entry => isDay(entry.from) || !columns.some(column => isIn(entry, column)));
  const cell = (column: Column, hour: (typeof hours)[number]) => {
    const here = entries.filter(entry => isDuring(entry, hour) && (isIn(entry, column) || reaches(entry, column)));
    const isClosed = column.offer.closures?.some(closure =>
      overlaps(hour, { from: closure.starts_at, to: closure.ends_at }),
    );
    if (here.length > 0)
      return here.map((entry, index) =>
        isIn(entry, column) && (ms(entry.from) >= ms(hour.from) || hour === hours[0]) ? (
          <EntryCard key={index} entry={entry} />
        ) : (
          <p key={index} class="notice diary-entry">
            {entry.title}
            {!isDay(entry.to) && `, until ${formatClock(entry.to, provider.zone)}`}
          </p>
        ),
      );
    if (isClosed) return <small>Closed</small>;
    return (
      !hasSessions(column.offer) && (
        <a
          class="diary-add no-print"
          aria-label={`Book ${titleOf(column)} at ${hour.label}`}
          href={withQuery(staffUrl(provider, "/new"), { offer: column.offer.id, unit: column.unit, from: hour.from })}
        >
          +
        </a>
      )
    );
  };
  return (
    <>
      {apart.map((entry, index) => (
        <EntryCard key={index} entry={entry} />
      ))}
      {hours.length + apart.length === 0 && (
        <Empty>{columns.length > 0 ? "You are closed on this day." : "Nothing is booked on this day."}</Empty>
      )}
      {hours.length > 0 && (
        <div class="diary-hours">
          <Table label="Hours of the day">
            <thead>
              <tr>
                <th>Time</th>
                {columns.map((column, index) => (
                  <th key={index} style={{ width: `${100 / columns.length}%` }}>
                    {titleOf(column)}
                  </th>
                ))}
              </tr>
            </thead>
            <tbody>
              {hours.map(hour => (
                <tr key={hour.from}>
                  <th scope="row">{hour.label}</th>
                  {columns.map((column, index) => (
                    <td key={index}>{cell(column, hour)}</td>
                  ))}
                </tr>
              ))}
            </tbody>
          </Table>
        </div>
      )}
    </>
  );
}

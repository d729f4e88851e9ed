// One day of the diary: a column for each court or hall, and a row for each hour that is open or booked.
import { staffUrl, useProvider } from "@/api/provider";
import type { Offer, Provider } from "@/api/types";
import { hasSessions, minutesBetween, timesOf, unitText } from "@/guest/shared/items";
import { withQuery } from "@/lib/address";
import { addMinutes, clockOf, isDay, timeAtMinute } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { openingOn } from "@/lib/opening";
import { resourcesOf } from "@/owner/resources/sharing";
import { Empty, Table } from "@/ui/page";
import { ms, overlaps, type Unit } from "../plan/model";
import { stepMinutes } from "../shared/offers";
import { businessDay } from "./business-day";
import { entriesOn, EntryCard, timeOn, type Entry } from "./entries";

interface Column {
  offer: Offer;
  unit?: string;
}

function hoursOf(provider: Provider, day: string, entries: Entry[]) {
  const at = (minute = 0) => timeAtMinute(day, minute, provider.zone);
  const whole = businessDay(provider, day);
  const shown = [
    ...openingOn(provider, day).map(time => ({ from: at(time.from_minute), to: at(time.to_minute) })),
    ...entries.filter(entry => !isDay(entry.from)),
  ];
  return Array.from({ length: Math.ceil(minutesBetween(at(), whole.to) / 60) }, (_, hour) =>
    addMinutes(at(), hour * 60),
  )
    .map(from => ({ label: clockOf(from, provider.zone), from, to: addMinutes(from, 60) }))
    .filter(hour => overlaps(hour, whole) && shown.some(period => overlaps(hour, period)));
}

/** All tickets of a class are in its column. */
const isTicketOf = (ticket: Offer, offer: Offer) => hasSessions(offer) && ticket.quota === offer.id;

const isIn = (entry: Entry, { offer, unit }: Column) =>
  unit ? entry.units.includes(unit) : entry.offer.id === offer.id || isTicketOf(entry.offer, offer);

/** An entry of another offer that takes the same resource. A class takes it once, however many have booked. */
const reaches = (entry: Entry, { offer, unit }: Column) =>
  entry.offer.id !== offer.id &&
  !hasSessions(offer) &&
  !(entry.booking && hasSessions(entry.offer)) &&
  [...entry.units, ...resourcesOf(entry.offer)].some(name => name === unit || resourcesOf(offer).includes(name));

const titleOf = ({ offer, unit }: Column) => (unit ? unitText(unit, offer) : offer.name);

export function DiaryDay({
  day,
  offers,
  units,
  nearby,
}: {
  day: string;
  offers: Offer[];
  units: Unit[];
  /** The entries of this day and of the days beside it. */
  nearby: Entry[];
}) {
  const provider = useProvider();
  const entries = entriesOn(nearby, day, provider);
  const isTicket = (ticket: Offer) => offers.some(offer => isTicketOf(ticket, offer));
  const columns = offers
    .filter(offer => !isTicket(offer) && !offers.some(quota => quota.id === offer.quota && quota.units && !offer.units))
    .filter(offer => stepMinutes(offer) && (!hasSessions(offer) || entries.some(entry => entry.offer.id === offer.id)))
    .flatMap((offer): Column[] =>
      offer.units
        ? units.filter(unit => unit.offer === offer.id).map(({ name }) => ({ offer, unit: name }))
        : [{ offer }],
    );
  const hours = columns.length > 0 ? hoursOf(provider, day, entries) : [];
  const apart = entries.filter(entry => isDay(entry.from) || !columns.some(column => isIn(entry, column)));
  const cell = (column: Column, hour: (typeof hours)[number]) => {
    const here = nearby.filter(
      entry =>
        (isIn(entry, column) || (reaches(entry, column) && !isTicket(entry.offer))) &&
        overlaps(timesOf(entry, entry.offer, provider.zone), hour),
    );
    const isClosed = column.offer.closures?.some(closure =>
      overlaps(hour, { from: closure.starts_at, to: closure.ends_at }),
    );
    if (here.length > 0)
      return here.map((entry, index) =>
        isIn(entry, column) && (ms(entry.from) >= ms(hour.from) || hour === hours[0]) ? (
          <EntryCard key={index} entry={entry} day={day} />
        ) : (
          <p key={index} class="notice diary-entry">
            {entry.title}
            {!isDay(entry.to) && `, ${t("until {time}", { time: timeOn(day, entry.to, provider) })}`}
          </p>
        ),
      );
    if (isClosed) return <small>{t("Closed")}</small>;
    return (
      !hasSessions(column.offer) && (
        <a
          class="diary-add no-print"
          aria-label={t("Book {title} at {label}", { title: titleOf(column), label: hour.label })}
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
        <EntryCard key={index} entry={entry} day={day} />
      ))}
      {hours.length + apart.length === 0 && (
        <Empty>{columns.length > 0 ? t("You are closed on this day.") : t("Nothing is booked on this day.")}</Empty>
      )}
      {hours.length > 0 && (
        <div class="diary-hours">
          <Table label={t("Hours of the day")}>
            <thead>
              <tr>
                <th>{t("Time")}</th>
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

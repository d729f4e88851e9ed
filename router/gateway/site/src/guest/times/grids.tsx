// The layouts of an offer's starts: courts by time, days by time, and plain lists.
import type { ComponentChildren } from "preact";
import { useProvider } from "@/api/provider";
import type { Offer, Schemas } from "@/api/types";
import { useQueryString } from "@/lib/address";
import {
  clockOf,
  dayOf,
  daysBetween,
  daysFrom,
  formatAs,
  formatClock,
  formatMinute,
  formatShortDay,
} from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Table } from "@/ui/page";
import { minuteOf } from "../shared/item-fields";
import { dotted, unitText } from "../shared/items";

export type TimeGrid = Schemas["AvailGridReply"];
export type GridStart = Schemas["GridStart"];

interface Props {
  offer: Offer;
  grid: TimeGrid;
  onChoose: (start: GridStart, unit?: string) => void;
}

/** A time that is sold out leads to the waiting list. */
export const isListed = ({ option, reason }: GridStart) => option !== undefined || reason === "SOLD_OUT";

const priceText = ({ option }: GridStart) =>
  !option ? t("Taken") : option.total_minor > 0 ? money(option.total_minor, option.currency) : t("Select");

/** The time that the guest has searched for stands out. */
function Cell({
  start,
  label,
  onClick,
  children,
}: {
  start: GridStart;
  label?: string;
  onClick: () => void;
  children?: ComponentChildren;
}) {
  const [{ time }] = useQueryString();
  const isWanted = clockOf(start.starts_at, useProvider().zone) === time;
  return (
    <button
      class={!start.option ? "times-taken" : isWanted ? "primary" : "times-free"}
      aria-label={label && `${label}, ${priceText(start)}`}
      onClick={onClick}
    >
      {children} <span>{priceText(start)}</span>
    </button>
  );
}

const Frame = ({ offer, heads, children }: { offer: Offer; heads: string[]; children: ComponentChildren }) => (
  <div class="times-grid">
    <Table label={dotted(offer.name, t("Free times"))}>
      <thead>
        <tr>
          {[t("Time"), ...heads].map(head => (
            <th key={head} scope="col">
              {head}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </Table>
  </div>
);

export function UnitGrid({ offer, grid: { units, starts }, onChoose }: Props) {
  const { zone } = useProvider();
  return (
    <Frame offer={offer} heads={units.map(unit => unitText(unit, offer))}>
      {starts.map(start => {
        const clock = formatClock(start.starts_at, zone);
        return (
          <tr key={start.starts_at}>
            <th scope="row">{clock}</th>
            {start.units?.length ? (
              units.map((unit, index) => (
                <td key={unit}>
                  {start.units?.includes(index) ? (
                    <Cell
                      start={start}
                      label={`${clock}, ${unitText(unit, offer)}`}
                      onClick={() => onChoose(start, unit)}
                    />
                  ) : (
                    <small>{t("Taken")}</small>
                  )}
                </td>
              ))
            ) : (
              <td colSpan={units.length}>
                <Cell start={start} label={clock} onClick={() => onChoose(start)} />
              </td>
            )}
          </tr>
        );
      })}
    </Frame>
  );
}

export function WeekGrid({ offer, grid, onChoose }: Props) {
  const { zone } = useProvider();
  const days = daysFrom(grid.day, 7);
  // Times after midnight come last. A cell has two starts when the clocks go back.
  const rows = new Map<string, GridStart[]>();
  for (const start of grid.starts) {
    const key = `${daysBetween(start.day, dayOf(start.starts_at, zone))} ${clockOf(start.starts_at, zone)}`;
    rows.set(key, [...(rows.get(key) ?? []), start]);
  }
  return (
    <Frame offer={offer} heads={days.map(day => formatAs(day, { weekday: "short", day: "numeric" }))}>
      {[...rows]
        .sort(([a], [b]) => a.localeCompare(b))
        .map(([key, starts]) => {
          const clock = formatMinute(minuteOf(key.slice(-5)));
          return (
            <tr key={key}>
              <th scope="row">{clock}</th>
              {days.map(day => (
                <td key={day}>
                  {starts
                    .filter(start => start.day === day)
                    .map((start, _, all) => (
                      <Cell
                        key={start.starts_at}
                        start={start}
                        label={`${formatShortDay(day)}, ${formatClock(start.starts_at, zone)}`}
                        onClick={() => onChoose(start)}
                      >
                        {all.length > 1 && formatClock(start.starts_at, zone)}
                      </Cell>
                    ))}
                </td>
              ))}
            </tr>
          );
        })}
    </Frame>
  );
}

export function StartList({ grid, onChoose }: Props) {
  const { zone } = useProvider();
  return (
    <div class="business-times">
      {grid.starts.map(start => (
        <Cell key={start.starts_at} start={start} onClick={() => onChoose(start)}>
          {formatClock(start.starts_at, zone)}
        </Cell>
      ))}
    </div>
  );
}

export function SessionList({ grid, onChoose }: Props) {
  const { zone } = useProvider();
  return (
    <div class="stack tight times-sessions">
      {grid.starts.map(start => (
        <Cell key={start.starts_at} start={start} onClick={() => onChoose(start)}>
          <span>
            {formatShortDay(start.starts_at, zone)}, {formatClock(start.starts_at, zone)}{" "}
            {start.option && (
              <span class="times-places">
                {t("{count, plural, one {# place left} other {# places left}}", { count: start.option.free })}
              </span>
            )}
          </span>
        </Cell>
      ))}
    </div>
  );
}

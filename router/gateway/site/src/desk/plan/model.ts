// The plan as rows of rooms along an axis of nights or hours. Positions are milliseconds; a night begins at 00:00 UTC.
import { read } from "@/api/client";
import type { Provider, Schemas } from "@/api/types";
import { addDays, clockOf, formatAs, isDay, timeAt, today } from "@/lib/dates";
import type { Period } from "../shared/bookings";
import { isWeekend } from "../shared/days";

export type PlanStay = Schemas["PlanStay"];
export type PlanOffer = Schemas["PlanOffer"];
export type Block = Schemas["UnitBlock"];
export type Unit = Schemas["Unit"];

export interface Plan {
  offers: PlanOffer[];
  units: Unit[];
  stays: PlanStay[];
  blocks: Block[];
  unavailable: Schemas["PlanUnavailable"][];
}

const HOUR_MS = 3_600_000;

export const ms = (value = "") => Date.parse(value);
export const overlaps = (a: Period, b: Period) => ms(a.from) < ms(b.to) && ms(b.from) < ms(a.to);

/** The day or time `byMs` after `value`. */
export function shifted(value = "", byMs: number): string {
  const time = new Date(ms(value) + byMs).toISOString();
  return isDay(value) ? time.slice(0, 10) : time.replace(".000", "");
}

/** The length of one night, hour or slot. */
export const stepMs = (offer: PlanOffer) => (ms(offer.to) - ms(offer.from)) / offer.free.length;

export const stayKey = (stay: PlanStay) => `${stay.reservation} ${stay.stay}`;

export async function readPlan(
  { id: provider, zone }: Pick<Provider, "id" | "zone">,
  day: string,
  days: number,
): Promise<Plan> {
  const plan: Plan = { offers: [], units: [], stays: [], blocks: [], unavailable: [] };
  let token: string | undefined;
  do {
    const page = await read("/v1/providers/{provider}/plan", {
      provider,
      day,
      days,
      overdue: true,
      page_size: 1000,
      page_token: token,
    });
    plan.offers.push(...page.offers);
    plan.units.push(...page.units);
    plan.stays.push(...page.stays);
    plan.blocks.push(...page.blocks);
    plan.unavailable.push(...(page.unavailable ?? []));
    token = page.page_token;
  } while (token);
  // An overdue guest occupies the room until today. Tonight may already be somebody else's.
  const next = addDays(today(zone), 1);
  for (const stay of plan.stays.filter(one => one.overdue)) {
    const isSold = plan.stays.some(
      other => other.unit === stay.unit && overlaps(other, { from: today(zone), to: next }),
    );
    stay.to = isSold ? today(zone) : next;
  }
  return plan;
}

export interface Axis {
  start: number;
  end: number;
  columns: { label: string; marked: boolean; current: boolean }[];
}

export function nightAxis(day: string, days: number, today: string): Axis {
  const columns = Array.from({ length: days }, (_, index) => addDays(day, index)).map((date, index) => ({
    label: formatAs(date, {
      weekday: "short",
      day: "numeric",
      month: index === 0 || date.endsWith("-01") ? "short" : undefined,
    }),
    marked: isWeekend(date),
    current: date === today,
  }));
  return { start: ms(day), end: ms(addDays(day, days)), columns };
}

/** A day has 23 or 25 columns when the clocks change. */
export function hourAxis(day: string, zone?: string): Axis {
  const start = ms(timeAt(day, "00:00", zone));
  const hours = Math.ceil((ms(timeAt(addDays(day, 1), "00:00", zone)) - start) / HOUR_MS);
  const columns = Array.from({ length: hours }, (_, index) => start + index * HOUR_MS).map(at => ({
    label: clockOf(new Date(at).toISOString(), zone),
    marked: false,
    current: at <= Date.now() && Date.now() < at + HOUR_MS,
  }));
  return { start, end: start + hours * HOUR_MS, columns };
}

/** Where a period lies on the axis, as CSS. */
export function placeOn({ start, end }: Axis, period: Period) {
  const share = (value?: string) => (100 * (Math.min(Math.max(ms(value), start), end) - start)) / (end - start);
  return { left: `${share(period.from)}%`, width: `${share(period.to) - share(period.from)}%` };
}

export interface Row {
  offer: PlanOffer;
  /** Absent in a row of stays that have no unit. */
  unit?: Unit;
  stays: PlanStay[];
  blocks: Block[];
  unavailable?: Period[];
}

function periodsAt(offer: PlanOffer, positions: number[] = []): Period[] {
  const at = (position: number) => shifted(offer.from, position * stepMs(offer));
  const lasts = positions.filter((position, index) => positions[index + 1] !== position + 1);
  return positions
    .filter((position, index) => positions[index - 1] !== position - 1)
    .map((first, index) => ({ from: at(first), to: at((lasts[index] ?? first) + 1) }));
}

/** A row for each unit, and for each offer as many more as its unassigned stays need. */
export function rowsOf(plan: Plan, offers: PlanOffer[], axis: Axis): Row[] {
  const isShown = ({ from, to }: Period) => ms(from) < axis.end && ms(to) > axis.start;
  const stays = plan.stays.filter(isShown).sort((a, b) => ms(a.from) - ms(b.from));
  return offers.flatMap(offer => {
    const own = stays.filter(stay => stay.offer === offer.offer);
    const lanes: Row[] = [];
    for (const stay of own.filter(({ unit }) => unit === undefined)) {
      const lane = lanes.find(row => !row.stays.some(other => overlaps(other, stay)));
      if (lane) lane.stays.push(stay);
      else lanes.push({ offer, stays: [stay], blocks: [] });
    }
    const units = plan.units.filter(unit => unit.offer === offer.offer);
    const rows = units.map(unit => ({
      offer,
      unit,
      stays: own.filter(stay => stay.unit === unit.name),
      unavailable: periodsAt(offer, plan.unavailable.find(one => one.unit === unit.name)?.positions).filter(isShown),
      blocks: plan.blocks.filter(block => block.unit === unit.name && block.offer === offer.offer && isShown(block)),
    }));
    return [...lanes, ...rows];
  });
}

/** A stay on its way to another row or period. */
export interface Move extends Period {
  stay: PlanStay;
  row: Row;
}

export const changesDates = ({ stay, from, to }: Move) => ms(from) !== ms(stay.from) || ms(to) !== ms(stay.to);
export const changesUnit = ({ stay, row }: Move) => row.unit !== undefined && row.unit.name !== stay.unit;
export const isMovable = ({ stage, overdue }: PlanStay) => !overdue && stage !== "completed" && stage !== "no_show";

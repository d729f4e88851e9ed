// One day in the dining room: its parties, tables and covers.
import { read, readAll } from "@/api/client";
import type { Offer, Reservation, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import type { Tone } from "@/ui/page";
import { readTableTypes } from "../offers";
import { sells } from "../trades";

export type Stage = Schemas["PlanStay"]["stage"];

/** One table item of a reservation. */
export interface Party {
  key: string;
  reservation: Reservation;
  item: Schemas["ReserveItem"];
  name: string;
  stage: Stage;
  from: string;
  to: string;
  /** Its table costs nothing, so its total is the deposit of a large party. */
  hasDeposit: boolean;
  /** Absent if its tables have no names. */
  assignment?: Schemas["UnitAssignment"];
}

export interface Service extends Pick<Schemas["UnitsPlanReply"], "units" | "stays" | "blocks"> {
  types: Offer[];
  parties: Party[];
  hasMenu: boolean;
  covers: Schemas["TablesCoversReply"];
}

export const stageLooks = (): Partial<Record<Stage, [text: string, tone?: Tone]>> => ({
  requested: [t("Request"), "warning"],
  waiting: [t("Waiting list"), "warning"],
  held: [t("Held"), "warning"],
  confirmed: [t("Booked"), "info"],
  checked_in: [t("Seated"), "success"],
  completed: [t("Finished")],
  no_show: [t("No-show"), "danger"],
});

function partiesOf(reservation: Reservation, tables: Map<string, Offer>): Party[] {
  const isTable = (offer: string) => tables.has(offer);
  const isFree = ({ offer, extras }: Party["item"]) =>
    tables.get(offer)?.price_minor === 0 && !tables.get(offer)?.prices?.length && !extras?.length;
  return reservation.items.flatMap((item, index) => {
    const stage = reservation.stages?.[index] ?? reservation.stage ?? reservation.state;
    const { from = "", to = "" } = item;
    if (!isTable(item.offer) || !stageLooks()[stage]) return [];
    // A party that changed tables has several assignments, of which the last is the present one.
    const assignment = reservation.assignments
      ?.filter(one => isTable(one.offer) && Date.parse(one.from ?? "") < Date.parse(to))
      .at(-1);
    const name = reservation.contact?.name || t("Guest {reference}", { reference: reservation.reference });
    const hasDeposit = reservation.items.every(isFree) && (reservation.prices_minor[index] ?? 0) > 0;
    return [{ key: `${reservation.id}/${index}`, reservation, item, name, stage, from, to, hasDeposit, assignment }];
  });
}

async function readPlan(provider: string, day: string) {
  const pages = await readAll("/v1/providers/{provider}/plan", { provider, day }, page => [page]);
  return {
    units: pages.flatMap(page => page.units),
    stays: pages.flatMap(page => page.stays),
    blocks: pages.flatMap(page => page.blocks),
  };
}

export async function readService(provider: string, day: string): Promise<Service> {
  const [types, plan, covers, reservations, hasMenu] = await Promise.all([
    readTableTypes(provider),
    readPlan(provider, day),
    read("/v1/providers/{provider}/covers", { provider, day }),
    readAll("/v1/reservations", { provider, day, expand: ["offer"] }, page => [page]),
    sells(provider, "dish"),
  ]);
  // The bookings of an archived size of table are still expected.
  const offers = [...types, ...reservations.flatMap(page => Object.values(page.expanded?.offers ?? {}))];
  const tables = new Map(offers.filter(offer => offer.kind === "table").map(offer => [offer.id, offer]));
  const ofTables = <Row extends { offer: string }>(rows: Row[]) => rows.filter(row => tables.has(row.offer));
  const parties = reservations
    .flatMap(page => page.reservations)
    .flatMap(reservation => partiesOf(reservation, tables))
    .sort((a, b) => Date.parse(a.from) - Date.parse(b.from) || a.key.localeCompare(b.key));
  const units = ofTables(plan.units).sort((a, b) => a.name.localeCompare(b.name, "en", { numeric: true }));
  return { types, parties, hasMenu, covers, units, stays: ofTables(plan.stays), blocks: ofTables(plan.blocks) };
}

export const seatsOf = (unit: Schemas["Unit"], types: Offer[]) =>
  unit.most_people || types.find(type => type.id === unit.offer)?.people;

/** When the table is next booked or blocked, if nobody has it at `now`. */
export function freeUntil({ stays, blocks }: Service, table: string, now: number): string | undefined {
  const [next] = [...stays.filter(({ stage }) => stage !== "completed" && stage !== "no_show"), ...blocks]
    .filter(({ unit, to = "" }) => unit === table && Date.parse(to) > now)
    .map(({ from = "" }) => from)
    .sort((a, b) => Date.parse(a) - Date.parse(b));
  return next && Date.parse(next) > now ? next : undefined;
}

export const tablesText = (party: Party) => party.assignment?.units.join(" + ") ?? "";

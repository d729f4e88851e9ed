// What things are called for each kind of business and offer.
import type { Offer, Provider } from "@/api/types";

export const kindNames: Record<Provider["kind"], string> = {
  hotel: "Hotel or guest house",
  restaurant: "Restaurant",
  band: "Band",
  conference_hall: "Hall",
  sports_club: "Sports club or courts",
  other: "Other business",
};
export const kindOptions = Object.entries(kindNames) as [Provider["kind"], string][];

const offerNouns: Partial<Record<Provider["kind"], string>> = {
  hotel: "room type",
  sports_club: "court type",
  conference_hall: "hall",
};
export const offerNoun = ({ kind }: Provider) => offerNouns[kind] ?? "offer";

const unitNouns: Partial<Record<Offer["kind"], string>> = {
  room: "room",
  table: "table",
  sport: "court",
  hall: "hall",
};
export const unitNoun = ({ kind, use }: Pick<Offer, "kind" | "use">) =>
  use?.sessions?.length ? "place" : (unitNouns[kind] ?? "unit");

type Timing = Pick<Offer, "kind" | "bucket_kind" | "slot_minutes">;

/** What one price pays for: "night", "hour", "half hour". */
export function periodNoun({ kind, bucket_kind, slot_minutes }: Timing): string {
  if (bucket_kind === "night") return kind === "room" ? "night" : "day";
  if (bucket_kind === "hour") return "hour";
  if (bucket_kind === "pool") return "item";
  return slot_minutes === 30 ? "half hour" : slot_minutes ? `${slot_minutes}-minute slot` : "slot";
}

export const hasDates = ({ bucket_kind, slot_minutes }: Timing) =>
  bucket_kind === "night" || bucket_kind === "hour" || slot_minutes !== undefined;

export const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

export const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;

/** "Bed & Breakfast" becomes "bed-breakfast". */
export const slugOf = (name: string, length: number) =>
  name
    .toLowerCase()
    .normalize("NFKD")
    .replace(/[\p{M}'’]/gu, "")
    .replaceAll("ß", "ss")
    .replace(/[^a-z0-9]+/g, "-")
    .slice(0, length)
    .replace(/^-|-$/g, "");

/** A code for a new rate plan or extra, which no other one has. */
export function newCode(name: string, others: { code: string }[]): string {
  const stem = slugOf(name, 13) || "item";
  let code = stem;
  for (let number = 2; others.some(other => other.code.toLowerCase() === code); number++) code = `${stem}-${number}`;
  return code;
}

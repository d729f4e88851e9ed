// What things are called for each kind of business and offer.
import type { Offer, Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { nounOf, nouns, type Noun } from "./nouns";

export const kindNames = (): Record<Provider["kind"], string> => ({
  hotel: t("Hotel or guest house"),
  restaurant: t("Restaurant"),
  band: t("Band"),
  conference_hall: t("Hall"),
  sports_club: t("Sports club or courts"),
  other: t("Other business"),
});
export const kindOptions = () => Object.entries(kindNames()) as [Provider["kind"], string][];

export function offerNoun({ kind }: Provider): Noun {
  if (kind === "hotel") return nounOf(t("room type|room types"));
  if (kind === "sports_club") return nounOf(t("court type|court types"));
  return kind === "conference_hall" ? nouns.hall() : nouns.offer();
}

const unitNouns: Partial<Record<Offer["kind"], () => Noun>> = {
  room: nouns.room,
  table: nouns.table,
  sport: nouns.court,
  hall: nouns.hall,
  band: nouns.package,
};
export const unitNoun = ({ kind, use }: Pick<Offer, "kind" | "use">) =>
  use?.sessions?.length ? nouns.place() : (unitNouns[kind] ?? nouns.unit)();

type Timing = Pick<Offer, "kind" | "bucket_kind" | "slot_minutes">;

/** What one price pays for: "night", "hour", "half hour". */
export function periodNoun({ kind, bucket_kind, slot_minutes }: Timing): Noun {
  if (bucket_kind === "night") return kind === "room" ? nouns.night() : nouns.day();
  if (bucket_kind === "hour") return nouns.hour();
  if (bucket_kind === "pool") return nouns.item();
  if (slot_minutes === 30) return nounOf(t("half hour|half hours"));
  return slot_minutes
    ? nounOf(t("{minutes}-minute slot|{minutes}-minute slots", { minutes: slot_minutes }))
    : nouns.slot();
}

export const hasDates = ({ bucket_kind, slot_minutes }: Timing) =>
  bucket_kind === "night" || bucket_kind === "hour" || slot_minutes !== undefined;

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

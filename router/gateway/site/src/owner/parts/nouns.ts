// Nouns that vary within a message: t("Change {noun}", nouns.room()).
import { t } from "@/lib/i18n";

export const capitalised = (text: string) => text.charAt(0).toUpperCase() + text.slice(1);

/** `forms` is "room|rooms". A translation adds the gender, m, f or n, by which messages select their articles. */
export function nounOf(forms: string) {
  const [noun = "", nouns = "", gender = ""] = forms.split("|");
  return { noun, nouns, Noun: capitalised(noun), Nouns: capitalised(nouns), gender };
}
export type Noun = ReturnType<typeof nounOf>;

export const nouns = {
  room: () => nounOf(t("room|rooms")),
  table: () => nounOf(t("table|tables")),
  court: () => nounOf(t("court|courts")),
  hall: () => nounOf(t("hall|halls")),
  package: () => nounOf(t("package|packages")),
  unit: () => nounOf(t("unit|units")),
  place: () => nounOf(t("place|places")),
  night: () => nounOf(t("night|nights")),
  day: () => nounOf(t("day|days")),
  hour: () => nounOf(t("hour|hours")),
  minute: () => nounOf(t("minute|minutes")),
  item: () => nounOf(t("item|items")),
  slot: () => nounOf(t("slot|slots")),
  guest: () => nounOf(t("guest|guests")),
  adult: () => nounOf(t("adult|adults")),
  offer: () => nounOf(t("offer|offers")),
  booking: () => nounOf(t("booking|bookings")),
};

export const counted = (count: number, noun: Noun) =>
  t("{count, plural, one {# {noun}} other {# {nouns}}}", { ...noun, count });

import { read, readAll } from "@/api/client";
import type { Offer, Provider } from "@/api/types";
import { addDays, addMinutes, timeAt, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { InputError } from "@/ui/refusals";

export const UNLIMITED = 4294967295;
const UNITS_MAX = 1000;

/** A restaurant's dishes have an editor of their own, and are not read here. */
export async function readOffers(provider: Provider, archived: "exclude" | "only" = "exclude"): Promise<Offer[]> {
  const kind = provider.kind === "restaurant" ? "table" : undefined;
  return readAll("/v1/offers", { provider: provider.id, kind, archived }, page => page.offers ?? []);
}

/** A provider has no currency of its own, so a new price gets that of an existing offer. */
export async function readAnyOffer(provider: string, kind?: Offer["kind"]): Promise<Offer | undefined> {
  let token: string | undefined;
  do {
    const page = await read("/v1/offers", { provider, kind, page_size: 1, page_token: token });
    if (page.offers?.[0]) return page.offers[0];
    token = page.page_token;
  } while (token);
  return undefined;
}

/** A year back, for imported bookings, and decades ahead. `sale_days` limits what guests can book. */
export function longRange(byDay: boolean, zone: string | undefined): { from: string; to: string } {
  const first = addDays(today(zone), -366);
  const days = 366 * 30;
  if (byDay) return { from: first, to: addDays(first, days) };
  const from = timeAt(first, "00:00", zone);
  return { from, to: addMinutes(from, days * 24 * 60) };
}

/** The name is a part of the API's paths for changing and removing the unit. */
export function checkedUnitName(name: string): string {
  if (name.includes("/")) throw new InputError(t("{name}: a name cannot contain a slash.", { name }));
  return name;
}

/** "101-103, Garden room" is four names. A range may have a prefix, as in "T1-T5". */
export function unitNames(text: string): string[] {
  const parts = text.split(/[,;\n]/).map(part => part.trim());
  const names = parts.filter(Boolean).flatMap(part => {
    const [, prefix = "", first = "", repeated, last] = /^(\D*)(\d+)\s*[-–]\s*(\D*)(\d+)$/.exec(part) ?? [];
    if (last === undefined || (repeated !== "" && repeated !== prefix)) return [part];
    const length = Number(last) - Number(first) + 1;
    if (length < 1 || length > UNITS_MAX)
      throw new InputError(t("{part} is not a range of up to {limit} numbers.", { part, limit: UNITS_MAX }));
    return Array.from({ length }, (_, index) => prefix + String(Number(first) + index).padStart(first.length, "0"));
  });
  if (names.length === 0) throw new InputError(t("Enter at least one name or number."));
  return names.map(checkedUnitName);
}

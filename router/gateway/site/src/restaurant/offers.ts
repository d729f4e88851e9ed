// A restaurant's offers of one kind.
import { readAll } from "@/api/client";
import type { Offer } from "@/api/types";

export const UNLIMITED = 4294967295;

export const readOffers = (provider: string, kind: Offer["kind"], archived: "exclude" | "only" = "exclude") =>
  readAll("/v1/offers", { provider, kind, archived }, page => page.offers);

/** The sizes of table, the smallest first. */
export async function readTableTypes(provider: string): Promise<Offer[]> {
  const offers = await readOffers(provider, "table");
  return offers.sort((a, b) => (a.people ?? 0) - (b.people ?? 0));
}

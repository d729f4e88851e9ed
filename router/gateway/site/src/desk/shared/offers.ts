import { readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Provider } from "@/api/types";
import { byText } from "./bookings";

const bookableKinds = ["room", "table", "sport", "hall", "band", "slot", "seat", "other"] as const;

/** What the provider lets by reservation. A restaurant is asked kind by kind, which leaves its menu out. */
async function readOffers({ id, kind }: Provider): Promise<Offer[]> {
  const kinds = kind === "restaurant" ? bookableKinds : [undefined];
  const lists = await Promise.all(
    kinds.map(kind => readAll("/v1/offers", { provider: id, kind }, page => page.offers)),
  );
  return lists
    .flat()
    .filter(offer => offer.kind !== "dish" && offer.kind !== "quota")
    .sort(
      (a, b) =>
        Number(b.kind === "room") - Number(a.kind === "room") ||
        a.price_minor - b.price_minor ||
        byText(a.name, b.name),
    );
}

export function useOffers() {
  const provider = useProvider();
  return useQuery(() => readOffers(provider), [provider.id]);
}

/** The length of the offer's hours or slots. Nights, numbered slots and pools have none. */
export const stepMinutes = (offer: Offer | undefined) => (offer?.bucket_kind === "hour" ? 60 : offer?.slot_minutes);

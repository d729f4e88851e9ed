// Reads the offers and providers that a response has not expanded.
import { isRefusal, read } from "@/api/client";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import type { Expanded } from "./items";

/** Adds these offers and their providers to what is known. */
export async function readExpanded(ids: string[], known: Expanded = {}): Promise<Expanded> {
  const offers = await Promise.all(ids.filter(id => !known.offers?.[id]).map(id => read("/v1/offers/{id}", { id })));
  const providerIds = [...new Set(offers.map(offer => offer.provider))];
  const providers = await Promise.all(providerIds.map(id => read("/v1/providers/{id}", { id })));
  return {
    offers: { ...known.offers, ...Object.fromEntries(offers.map(offer => [offer.id, offer])) },
    providers: { ...known.providers, ...Object.fromEntries(providers.map(provider => [provider.id, provider])) },
  };
}

/** Kept until the next reload, because a list asks for the same name in many rows and after every event. */
const names = new Map<string, Promise<string | undefined>>();

function readName(id: string) {
  const name =
    names.get(id) ??
    read("/v1/providers/{id}", { id }).then(
      provider => provider.name,
      (error: unknown) => {
        if (!isRefusal(error, "NO_PROVIDER")) names.delete(id);
        return undefined;
      },
    );
  names.set(id, name);
  return name;
}

/** In the order of the ids; undefined while they are loading. */
export const useProviderNames = (ids: string[]) =>
  useQuery(() => Promise.all(ids.map(readName)), [ids]).data?.map(name => name ?? t("Another business"));

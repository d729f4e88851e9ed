// A provider's customer groups. A group exists by being named, in a membership or in an offer.
import { readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { readOffers } from "../offers/offers";

export const usualGroup = () => t("Members");

export const readGroupCustomers = (provider: string, invited?: boolean) =>
  readAll("/v1/providers/{provider}/groups", { provider, invited }, page => page.customers);

export function useGroupNames() {
  const provider = useProvider();
  return useQuery(async () => {
    const [customers, offers] = await Promise.all([readGroupCustomers(provider.id), readOffers(provider)]);
    const named = [
      ...customers.flatMap(customer => customer.groups),
      ...offers.flatMap(offer => [...(offer.rate_plans ?? []), ...(offer.group_rules ?? [])]),
    ];
    return [...new Set(named.flatMap(({ group }) => group || []))].sort();
  }, [provider.id]);
}

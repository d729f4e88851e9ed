// A provider has no currency of its own, so its first offer must choose one.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { CurrencyField, likelyCurrency } from "@/ui/currency";

/** `known`, or else that of any offer of the provider. `choose` is present if there is none. */
export function useCurrency(known?: string): { code: string; choose?: (code: string) => void } {
  const { id, zone } = useProvider();
  const [chosen, choose] = useState(likelyCurrency(zone));
  const { data, loading } = useQuery(
    async () =>
      known ?? (await read("/v1/offers", { provider: id, archived: "include", page_size: 1 })).offers[0]?.currency,
    [id, known],
  );
  const code = known ?? data;
  return code ? { code } : { code: chosen, choose: loading ? undefined : choose };
}

export const FirstCurrency = ({ code, choose }: ReturnType<typeof useCurrency>) =>
  choose ? <CurrencyField value={code} onChange={choose} /> : null;

// On a business's pages, the header and the footer are that business's.
import { createContext } from "preact";
import { useContext, useLayoutEffect } from "preact/hooks";
import { businessUrl, ProviderContext, readLegal } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";

export const BrandContext = createContext<(provider: Provider | undefined) => void>(() => {});

export function useBrand(provider: Provider | undefined) {
  const setBrand = useContext(BrandContext);
  const isInFrame = useContext(ProviderContext) !== undefined; // which has set it already
  useLayoutEffect(() => {
    if (isInFrame) return;
    setBrand(provider);
    return () => setBrand(undefined);
  }, [provider?.id, provider?.version]);
}

export const Brand = ({ provider }: { provider: Provider }) => (
  <a class="brand" href={businessUrl(provider)}>
    {provider.logo && <img class="brand-logo" src={`/v1/photos/${provider.logo.id}`} alt="" />}
    <span>{provider.name}</span>
  </a>
);

export function LegalLink({ provider }: { provider: Provider }) {
  const texts = useQuery(() => readLegal(provider.id), [provider.id]).data;
  return texts?.revision ? <a href={businessUrl(provider, "/legal")}>{t("Imprint, terms and privacy")}</a> : null;
}

// The provider that a page's address names.
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import { isEmbedded } from "@/app/embedded";
import { localZone } from "@/lib/dates";
import { isRefusal, read } from "./client";
import type { Provider } from "./types";

export async function readProviderId(name: string): Promise<string> {
  const isId = /^[0-9a-f]{32}$/.test(name);
  return isId ? name : (await read("/v1/short-names/{short_name}", { short_name: name })).provider;
}

/** By its short name or its id. */
export async function readProvider(name: string): Promise<Provider> {
  return read("/v1/providers/{id}", { id: await readProviderId(name) });
}

/** The latest legal texts. A cluster that is being upgraded has none yet. */
export const readLegal = (id: string) =>
  read("/v1/providers/{id}/legal", { id }).catch((error: unknown) => {
    if (isRefusal(error, "UPGRADE_PENDING", "NO_SUCH_METHOD")) return undefined;
    throw error;
  });

/** A club, a hall, a band or the like. Its staff work with a diary, and have no guests who stay or dine. */
export const isVenue = ({ kind }: Provider) => kind !== "hotel" && kind !== "restaurant";

type Named = Pick<Provider, "id" | "short_name">;

/** A public page of the business: businessUrl(provider, "/menu"). Inside the booking form, it stays below /embed. */
export const businessUrl = (provider: Named, rest = "") =>
  `${isEmbedded ? "/embed" : ""}/${provider.short_name ?? provider.id}${rest}`;

/** A staff page of the business: staffUrl(provider, "/plan"). It has the id, which never changes. */
export const staffUrl = (provider: Named, rest = "") => `/staff/${provider.id}${rest}`;

export const ProviderContext = createContext<Provider | undefined>(undefined);

/** For the pages below /staff/PROVIDER, /embed/PROVIDER and /PROVIDER. */
export function useProvider(): Provider {
  const provider = useContext(ProviderContext);
  if (!provider) throw new Error("this page is not inside a provider's frame");
  return provider;
}

/** The provider's time zone inside its frame, and elsewhere the visitor's own. */
export function useZone(): string | undefined {
  const provider = useContext(ProviderContext);
  return provider ? provider.zone : localZone;
}

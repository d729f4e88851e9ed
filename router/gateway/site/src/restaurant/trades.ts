// Whether a provider has a kitchen or tables. A hotel may have both.
import { useEffect, useState } from "preact/hooks";
import { read } from "@/api/client";
import type { Provider } from "@/api/types";

export interface Trades {
  dishes: boolean;
  tables: boolean;
}

export async function sells(provider: string, kind: "dish" | "table"): Promise<boolean> {
  let page_token: string | undefined;
  do {
    const page = await read("/v1/offers", { provider, kind, page_size: 1, page_token });
    if (page.offers.length > 0) return true;
    page_token = page.page_token;
  } while (page_token);
  return false;
}

/** It is read again when `occasion` changes, not for every event, and is undefined at first. */
export function useTrades({ id }: Provider, occasion: unknown): Trades | undefined {
  const [found, setFound] = useState<Trades | undefined>(undefined);
  useEffect(() => {
    Promise.all([sells(id, "dish"), sells(id, "table")]).then(
      ([dishes, tables]) => setFound({ dishes, tables }),
      () => setFound(known => known ?? { dishes: false, tables: false }), // the page's own queries report a failure
    );
  }, [id, occasion]);
  return found;
}

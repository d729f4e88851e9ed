// Whether a provider has a kitchen or tables. A hotel may have both.
import { useEffect, useState } from "preact/hooks";
import { read } from "@/api/client";
import type { Provider } from "@/api/types";

export interface Trades {
  dishes: boolean;
  tables: boolean;
}

async function sells(provider: string, kind: "dish" | "table"): Promise<boolean> {
  let page_token: string | undefined;
  do {
    const page = await read("/v1/offers", { provider, kind, page_size: 1, page_token });
    if (page.offers.length > 0) return true;
    page_token = page.page_token;
  } while (page_token);
  return false;
}

/** It is read again when `occasion` changes, not for every event, and the page does not wait for it. */
export function useTrades({ id, kind }: Provider, occasion: unknown): Trades {
  const [found, setFound] = useState<Trades>({ dishes: false, tables: false });
  useEffect(() => {
    if (kind === "restaurant") return;
    Promise.all([sells(id, "dish"), sells(id, "table")]).then(
      ([dishes, tables]) => setFound({ dishes, tables }),
      () => {}, // the page's own queries report a failure
    );
  }, [id, kind, occasion]);
  return kind === "restaurant" ? { dishes: true, tables: true } : found;
}

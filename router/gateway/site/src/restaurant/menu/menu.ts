// The menu as the server shows it to a guest, and how a guest narrows it down.
import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import type { Allergen } from "./allergens";

export type Menu = Schemas["MenuGetReply"];
export type Dish = Schemas["MenuDish"];

export async function readMenu(id: string, wanted_at?: string): Promise<Menu> {
  const menu = await read("/v1/providers/{id}/menu", { id, wanted_at, page_size: 1000 });
  for (let page_token = menu.page_token; page_token;) {
    const page = await read("/v1/providers/{id}/menu", { id, wanted_at, page_size: 1000, page_token });
    menu.dishes.push(...page.dishes);
    page_token = page.page_token;
  }
  return menu;
}

/** The whole menu, for now or for a chosen time. Visitors have no event feed, and kitchens close without an event. */
export const useMenu = (provider: string, wanted_at?: string) =>
  useQuery(() => readMenu(provider, wanted_at), [provider, wanted_at], { keepPrevious: true, refreshMs: 60_000 });

/** Groups rows that are already in the menu's order. Those without a section have the name "". */
export function bySection<Row>(rows: Row[], sectionOf: (row: Row) => string | undefined): [string, Row[]][] {
  const sections = new Map<string, Row[]>();
  for (const row of rows) {
    const name = sectionOf(row) ?? "";
    if (!sections.get(name)?.push(row)) sections.set(name, [row]);
  }
  return [...sections];
}

const folded = (text: string) => text.normalize("NFD").replace(/\p{M}/gu, "").toLowerCase();

/** Whether each word of `search` occurs in one of the texts, whatever its case and accents. */
export function matches(search: string, ...texts: (string | undefined)[]): boolean {
  if (!search) return true;
  const text = folded(texts.join(" "));
  return folded(search)
    .split(/\s+/)
    .every(word => text.includes(word));
}

/** What does not state its allergens is not known to be free of any. */
export const isFreeOf = (avoided: Allergen[], { allergens }: { allergens?: Allergen[] }) =>
  avoided.length === 0 || (allergens !== undefined && !allergens.some(allergen => avoided.includes(allergen)));

/** Whether the dish can be had without these allergens, counting the choices that it needs. */
export const suits = (avoided: Allergen[], dish: Dish) =>
  isFreeOf(avoided, dish) &&
  (dish.options ?? []).every(({ least = 0, choices }) => choices.filter(one => isFreeOf(avoided, one)).length >= least);

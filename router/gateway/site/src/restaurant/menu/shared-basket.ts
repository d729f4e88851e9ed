// Ordering may need a login, which a framed form does not have. Its basket travels to the site in the address.
import type { Basket, Handover, Line } from "./basket";

export const basketText = ({ lines, handover, wanted_at, table }: Basket) =>
  JSON.stringify({ lines, handover, wanted_at, table });

const isText = (value: unknown): value is string => typeof value === "string";
const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === "object" && value !== null;
const handovers: Handover[] = ["collection", "delivery", "table"];

/** Anybody can write an address, so only dishes of the menu are taken, and with the menu's names. */
export function parseBasket(text: string, names: Map<string, string>): Basket | undefined {
  let given: unknown;
  try {
    given = JSON.parse(text);
  } catch {
    return undefined;
  }
  if (!isRecord(given) || !Array.isArray(given.lines)) return undefined;
  const lines = given.lines.filter(isRecord).flatMap(({ offer, quantity, options }): Line[] => {
    const name = isText(offer) ? names.get(offer) : undefined;
    if (!isText(offer) || !name || typeof quantity !== "number" || !Number.isInteger(quantity) || quantity < 1)
      return [];
    return [{ offer, name, quantity, options: Array.isArray(options) ? options.filter(isText) : undefined }];
  });
  const { handover, wanted_at, table } = given;
  return {
    lines,
    handover: handovers.find(one => one === handover),
    wanted_at: isText(wanted_at) && Date.parse(wanted_at) > Date.now() ? new Date(wanted_at).toISOString() : undefined,
    table: isText(table) ? table : undefined,
  };
}

// Which offers share a calendar. They do so by naming the same resources.
import { readAll } from "@/api/client";
import type { Offer, Provider } from "@/api/types";
import { isForEvents } from "@/guest/shared/items";
import { readOffers } from "../offers/offers";
import { saveOffer } from "../parts/patch";
import { hasDates } from "../parts/words";

const NAME_BYTES = 36; // leaves room for a number

export const resourcesOf = (offer: Offer) => offer.use?.resources ?? [];

/** The offers of a band or a hall are usually ways to sell one thing. */
export const sellsOneThing = ({ kind }: Provider) => kind === "band" || kind === "conference_hall";

/** Every resource of the provider: its named units, and whatever its offers take. */
export async function readResources(provider: Provider) {
  const [offers, all] = await Promise.all([
    readOffers(provider),
    readAll("/v1/providers/{provider}/units", { provider: provider.id }, page => page.units),
  ]);
  const units = all.filter(unit => !unit.removed);
  return { offers, units, names: [...new Set([...offers.flatMap(resourcesOf), ...units.map(unit => unit.name)])] };
}

export function newResourceName(wanted: string, taken: string[]): string {
  const { read: length } = new TextEncoder().encodeInto(wanted, new Uint8Array(NAME_BYTES));
  const stem = wanted.slice(0, length).replaceAll("/", " ").trim();
  let name = stem;
  for (let number = 2; taken.includes(name); number++) name = `${stem} ${number}`;
  return name;
}

/** How a new offer relates to the existing one with this id. */
export type Sharing = "own" | "all" | `${"same" | "part"} ${string}`;

/** Gives a new offer its resources. A part is a new resource, which everything that takes the whole then takes too. */
export async function shareCalendar(provider: Provider, id: string, name: string, sharing: Sharing) {
  const { offers, names } = await readResources(provider);
  const setResources = (offer: string, resources: string[]) => saveOffer(offer, { use: { resources } });
  const nameFor = (offerName: string) => newResourceName(provider.kind === "band" ? provider.name : offerName, names);
  const chosen = offers.filter(offer =>
    sharing === "all" ? offer.id !== id && isForEvents(offer) && hasDates(offer) : sharing.endsWith(offer.id),
  );
  const others = offers.filter(offer => chosen.some(other => (other.quota ?? other.id) === offer.id));
  if (others.length === 0) return setResources(id, [nameFor(name)]);
  for (const other of others.filter(offer => resourcesOf(offer).length === 0)) {
    other.use = { resources: [nameFor(other.name)] };
    names.push(...resourcesOf(other));
    await setResources(other.id, resourcesOf(other));
  }
  const whole = [...new Set(others.flatMap(resourcesOf))];
  if (!sharing.startsWith("part")) return setResources(id, whole);
  const part = newResourceName(name, names);
  for (const offer of offers) {
    if (!offer.quota && whole.every(resource => resourcesOf(offer).includes(resource)))
      await setResources(offer.id, [...resourcesOf(offer), part]);
  }
  return setResources(id, [part]);
}

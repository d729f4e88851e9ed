// A registration's mail opens a new tab, which lacks the basket or the booking's key of the tab that asked for it.
// They wait in the browser, never in the mail, and only for the owner of that address.
import { isSameAddress } from "@/api/own-address";
import { preferences, storage } from "@/lib/storage";

const NAME = "handover";
const LIFETIME_MS = 3_600_000;
const CHECKOUT = /^(visitor|booking-basket|booking-unit|basket:|save-booking)/;

interface Handover {
  email?: string;
  at?: number;
  values?: [string, string][];
}

const stored = () => JSON.parse(preferences.get(NAME) ?? "{}") as Handover;

export const dropHandover = () => preferences.set(NAME, "{}");

export function expireHandover() {
  const { at } = stored();
  if (at && Date.now() - at > LIFETIME_MS) dropHandover();
}

export function leaveHandover(email: string, back: string) {
  const booking = /[0-9a-f]{32}/.exec(back)?.[0];
  const values = storage
    .names()
    .filter(name => CHECKOUT.test(name) || (booking && name.startsWith("key:") && name.endsWith(booking)))
    .map(name => [name, storage.get(name)]);
  preferences.set(NAME, JSON.stringify({ email, at: Date.now(), values }));
}

/** Call it once the user has logged in with this address. */
export function takeHandover(address: string) {
  expireHandover();
  const { email, values = [] } = stored();
  if (!isSameAddress(email, address)) return;
  for (const [name, value] of values) storage.set(name, value);
  dropHandover();
}

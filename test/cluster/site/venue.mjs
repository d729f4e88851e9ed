// What the tests of clubs, halls, bands and tables share. Their businesses are in London, and their browsers are not.
import { account, api, unique, visit } from "./browser.mjs";
import { business, inDays, press, visitByPhone, zone } from "./guest_town.mjs";

export const CONFIRMED = "Your booking is confirmed";
export const FEE_FROM_START = [{ hours_before: 0, kind: "percent", value: 100 }];
const timezoneId = "America/Denver";

export async function venue (kind, more = {}) {
  const user = await account ();
  const made = await business (kind, unique ("Riverside "), { owner: user.id, opening: { times: [{ from_minute: 480, to_minute: 1320 }] }, ...more });
  return { ...made, user,
    staff: (path = "") => visit (`/staff/${made.id}${path}`, { user, timezoneId }),
    guest: (path = "", options) => visitByPhone (made.path + path, { timezoneId, ...options }) };
}

/** "2027-01-08 19:00" in London. */
export const local = time => new Date (time).toLocaleString ("sv", { timeZone: zone }).slice (0, 16);

/** The time at which London's clocks show `clock`, so many days from today. */
export const at = (days, clock) => ["Z", "+01:00"].map (offset => new Date (`${inDays (days)}T${clock}${offset}`).toISOString ())
  .find (time => local (time).endsWith (clock));

/** In how many days it is this weekday (Sunday is 0), but no sooner than in `least` days. */
export const daysTo = (weekday, least = 2) => least + (weekday - new Date (inDays (least)).getUTCDay () + 7) % 7;

export const slot = (offer, days, from, to, more) => ({ offer, from: at (days, from), to: at (days, to), ...more });
export const inSlots = slot_minutes => ({ bucket_kind: "slot", slot_minutes, from: at (-2, "00:00"), to: at (400, "00:00") });
export const nameUnits = (offer, ...names) => api ("POST", `/v1/offers/${offer}/units`, { units: names.map (name => ({ name })) });
export const button = (scope, name) => scope.getByRole ("button", { name, exact: typeof name === "string" });
export const group = (scope, name) => scope.getByRole ("group", { name, exact: true });

/** In how many days it is the 10th of a later month. */
export const tenth = Array.from ({ length: 32 }, (_, index) => 30 + index).find (days => inDays (days).endsWith ("-10"));
export const date = (page, number) => button (group (page, "Free days"), new RegExp (` ${number} `));

export async function withWallet (amount_minor) {
  const user = await account ();
  await api ("POST", `/v1/accounts/${user.id}/entries`, { amount_minor, currency: "GBP" });
  return user;
}

export async function payFromWallet (page, amount) {
  await press (page, `Pay ${amount} from your wallet`);
  await press (page, `Pay ${amount}`);
  await button (page, `Pay ${amount} from your wallet`).waitFor ({ state: "detached" });
}

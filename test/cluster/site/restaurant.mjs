// A restaurant for the tests of its guests and its staff, and the things that they prepare through the API.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { promisify } from "node:util";
import { account, api, day, unique } from "./browser.mjs";

/** A time zone in which it is now between 17:00 and 18:00. The sign of its name is reversed, as in POSIX. */
const offsetHours = (17 - new Date ().getUTCHours () + 36) % 24 - 12;
export const zone = `Etc/GMT${offsetHours > 0 ? "-" : "+"}${Math.abs (offsetHours)}`;

export const at = (clock, days = 0) =>
  new Date (Date.parse (`${day (days, zone)}T${clock}Z`) - offsetHours * 3600000).toISOString ();

export const sameTime = (actual, expected) => assert.equal (Date.parse (actual), Date.parse (expected));

export const delivery = { place: { latitude_millionths: 51501000, longitude_millionths: -141600 },
  areas: [{ within_m: 1000, fee_minor: 150 }, { within_m: 3000, fee_minor: 250 }] };

export async function restaurant (settings = {}) {
  const { id } = await api ("POST", "/v1/providers", { kind: "restaurant", name: "Olive Tree", zone,
    address: "4 Harbour Street, Whitby", telephone: "01632 960100",
    opening: { times: [{ from_minute: 16 * 60, to_minute: 23 * 60 }], ready_minutes: 30 }, ...settings });
  const short_name = unique ("olive");
  await api ("PUT", `/v1/providers/${id}/short-name`, { short_name });
  return { id, path: `/${short_name}`, staff: `/staff/${id}` };
}

export async function member (house, role) {
  const user = await account ();
  await api ("POST", `/v1/providers/${house.id}/members`, { members: [{ member: user.id, role }] });
  return user;
}

export const dish = (house, name, price_minor, details = {}, more = {}) =>
  api ("POST", "/v1/offers", { provider: house.id, kind: "dish", name, price_minor, currency: "GBP", dish: details, ...more });

/** Soup, a pizza with options, and a dessert of which there are three a day. */
export async function smallMenu (house) {
  const options = [
    { name: "Size", least: 1, choices: [{ name: "Small", allergens: [] }, { name: "Large", price_minor: 300, allergens: [] }] },
    { name: "Extras", most: 2, choices: [{ name: "Anchovies", price_minor: 150, allergens: ["fish"] }, { name: "Ham", price_minor: 150 }] }];
  return {
    soup: await dish (house, "Minestrone", 600, { section: "Starters", allergens: ["celery"] }, { description: "Beans, pasta and vegetables" }),
    pizza: await dish (house, "Margherita", 900, { section: "Pizza", allergens: ["gluten", "milk"] }, { options }),
    dessert: await dish (house, "Crème brûlée", 550, { section: "Desserts", allergens: ["eggs", "milk"], daily_stock: 3 }),
  };
}

export async function tables (house, people, names, more = {}) {
  const offer = await api ("POST", "/v1/offers", { provider: house.id, kind: "table", name: `Table for ${people}`, people,
    capacity: 0, bucket_kind: "slot", slot_minutes: 15, from: at ("00:00"), to: at ("00:00", 60), price_minor: 0,
    currency: "GBP", policy: { guests: true }, ...more });
  await api ("POST", `/v1/offers/${offer.id}/units`, { units: names.map (name => ({ name })) });
  return offer;
}

export const bookTable = (offer, name, people, from, to, more = {}) => api ("POST", "/v1/reservations",
  { mode: "book", items: [{ offer: offer.id, from: at (from), to: at (to), people }], contact: { name }, ...more });

/** Places an order for one of each dish, and takes it through `steps`. */
export async function order (house, name, dishes, { steps = [], token, ...more } = {}) {
  const lines = dishes.map (one => ({ offer: one.id, quantity: 1, ...one.options && { options: ["Large", "Anchovies"] } }));
  const placed = await api ("POST", "/v1/orders", { provider: house.id, lines, contact: { name, telephone: "01632 960001" }, ...more }, token);
  for (const step of steps) await api ("POST", `/v1/orders/${placed.id}/${step}`, {});
  return placed;
}

export const ordersOf = async house => (await api ("GET", `/v1/orders?provider=${house.id}`)).orders;
export const bookingsOf = async house => (await api ("GET", `/v1/reservations?provider=${house.id}`)).reservations;

/** Answers the lookup of a postcode as maitre-worker would: it lies so many metres north of the restaurant. */
export function reportPostcode (house, postcode, metres) {
  const place = { ...delivery.place, latitude_millionths: delivery.place.latitude_millionths + metres * 9 };
  const report = { provider: house.id, postcode, verdict: "valid", place, source: "test" };
  return promisify (execFile) (`${process.env.BIN}/maitre`, ["call", "address.Report", JSON.stringify (report)]);
}

export const button = (scope, name) => scope.getByRole ("button", { name, exact: typeof name === "string" });
export const press = (scope, name) => button (scope, name).click ();
export const see = (scope, text) => scope.getByText (text).filter ({ visible: true }).first ().waitFor ();
export const closed = page => page.getByRole ("dialog").first ().waitFor ({ state: "detached" });

/** Fills fields and chooses options by their exact labels. */
export async function fill (scope, fields) {
  for (const [label, value] of Object.entries (fields)) {
    const field = scope.getByLabel (label, { exact: true });
    await (await field.evaluate (element => element.tagName === "SELECT") ? field.selectOption (value) : field.fill (value));
  }
}

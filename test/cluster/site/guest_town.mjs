// The businesses that the guests' tests book, and the steps that several of those tests take.
import { readFileSync } from "node:fs";
import { good } from "../gateway/door.mjs";
import { admin, api, day, phone, unique, visit } from "./browser.mjs";

export const zone = "Europe/London";
export const inDays = days => day (days, zone);

export async function business (kind, name, more = {}) {
  const fields = { kind, name, zone, address: "2 Quay Street, Whitby", telephone: "+44 1632 960001", tax_number: "GB123456789" };
  const { id } = await api ("POST", "/v1/providers", { ...fields, ...more });
  const short_name = unique ("guest");
  await api ("PUT", `/v1/providers/${id}/short-name`, { short_name });
  return { id, name, path: `/${short_name}` };
}

/** A double room for £100 a night that anybody may book, unless `more` says otherwise. */
export async function offer (provider, name, { policy, ...more } = {}) {
  const fields = { provider: provider.id, kind: "room", name, price_minor: 10000, currency: "GBP", tax_rate: 2000, people: 2,
    bucket_kind: "night", from: inDays (-3), to: inDays (300), capacity: 5, policy: { guests: true, ...policy } };
  return (await api ("POST", "/v1/offers", { ...fields, ...more })).id;
}

export async function addPhoto (path, picture) {
  const body = readFileSync (`${process.env.ROOT}/scripts/sample/pictures/${picture}`);
  await good ("POST", `/v1/${path}/photos?caption=The+view`, { token: admin, body, headers: { "content-type": "application/octet-stream" } });
}

export const stay = (offer, first, nights = 1) => ({ offer, from: inDays (first), to: inDays (first + nights) });
export const book = (items, token, more) => api ("POST", "/v1/reservations", { mode: "book", items, ...more }, token);

export const visitByPhone = (path, options) => visit (path, { viewport: phone, ...options });
export const datesOf = (first, nights) => `?from=${inDays (first)}&to=${inDays (first + nights)}`;

export const press = (scope, name) => scope.getByRole ("button", { name, exact: true }).click ();
export const follow = (scope, name) => scope.getByRole ("link", { name, exact: true }).click ();
export const see = (scope, text) => scope.getByText (text).first ().waitFor ();
export const seeHeading = (page, name) => page.getByRole ("heading", { name, exact: true }).waitFor ();
export const card = (page, name) => page.getByRole ("article", { name, exact: true });

export const select = (page, name, rate = "Standard rate") =>
  press (card (page, name).getByRole ("group", { name: rate }), "Select");

export async function fillContact (page) {
  await page.getByLabel ("Name", { exact: true }).fill ("Ann Daly");
  await page.getByLabel ("E-mail").fill ("ann@example.com");
  await page.getByLabel ("Telephone").fill ("01632 960002");
}

/** Opens the checkout with the standard rate of one offer, and fills it in. */
export async function checkOut (provider, name, options) {
  const page = await visitByPhone (provider.path + datesOf (30, 2), options);
  await select (page, name);
  await follow (page, "Continue");
  await fillContact (page);
  return page;
}

export const bookingId = page => /\/bookings\/(\w+)/.exec (page.url ())[1];
export const storedBooking = page => api ("GET", `/v1/reservations/${bookingId (page)}`);

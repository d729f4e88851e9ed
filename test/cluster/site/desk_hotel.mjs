// What the desk's tests share: a hotel with a clerk, at a place where it is about noon.
import { randomBytes } from "node:crypto";
import { readFileSync } from "node:fs";
import { account, api, day, visit } from "./browser.mjs";

const hoursAhead = 12 - new Date ().getUTCHours ();
export const zone = `Etc/GMT${hoursAhead > 0 ? "-" : "+"}${Math.abs (hoursAhead)}`;
export const date = days => day (days, zone);

export const range = (length, make) => Array.from ({ length }, (_, index) => make (index));

/** An offer of the provider, with named units if there are `names`. */
export async function offer (provider, name, names, more = {}) {
  const { id } = await api ("POST", "/v1/offers", { provider, kind: "room", name, price_minor: 9000, currency: "GBP", tax_rate: 2000,
    bucket_kind: "night", from: date (-30), to: date (200), capacity: names.length || 1, people: 4, ...more });
  if (names.length > 0) await api ("POST", `/v1/offers/${id}/units`, { units: names.map (unit => ({ name: unit })) });
  return id;
}

/** A provider without offers. `open` shows one of its staff pages to a member with the role. */
export async function business ({ role = "staff", ...more } = {}) {
  const user = await account ();
  const { id } = await api ("POST", "/v1/providers", { kind: "hotel", name: "Seaview", zone, address: "2 Quay Street, Whitby", ...more });
  await api ("POST", `/v1/providers/${id}/members`, { members: [{ login: user.login, role }] });
  return { id, user, open: (path, options) => visit (`/staff/${id}${path}`, { user, ...options }) };
}

/** Doubles at 90.00 and the suite 21 at 160.00. `book` takes days from today. */
export async function hotel ({ doubles = ["11", "12", "13"], terms, ...more } = {}) {
  const provider = await business (more);
  const double = await offer (provider.id, "Double", doubles, terms);
  const suite = await offer (provider.id, "Suite", ["21"], { price_minor: 16000 });
  const book = (name, from, to, { item, contact, ...rest } = {}) => api ("POST", "/v1/reservations", { mode: "book",
    customer: randomBytes (16).toString ("hex"), contact: { name, ...contact },
    items: [{ offer: double, from: date (from), to: date (to), ...item }], ...rest });
  return { ...provider, double, suite, book };
}

export const act = (booking, action, body = {}) => api ("POST", `/v1/reservations/${booking.id}/${action}`, body);
export const stored = booking => api ("GET", `/v1/reservations/${booking.id}`);

export const button = (scope, name) => scope.getByRole ("button", { name, exact: true });
export const field = (scope, label) => scope.getByLabel (label, { exact: true });
export const link = (scope, name) => scope.getByRole ("link", { name, exact: true });
export const row = (page, name) => page.getByRole ("row").filter ({ hasText: name });
export const told = (page, text) => page.getByRole ("status").getByText (text).waitFor ();

/** The lines of the file that the button saves. */
export async function exported (page, name) {
  const [download] = await Promise.all ([page.waitForEvent ("download"), button (page, name).click ()]);
  return readFileSync (await download.path (), "utf8").trim ().split (/\r?\n/);
}

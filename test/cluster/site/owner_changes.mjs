// The record of changes, and what people see of a suspended or deleted business.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { account, api, checkPage, day, settled, task, unique, visit } from "./browser.mjs";
import { advanced, dialog, enter, follow, hotel, press, see, stay } from "./owner_helpers.mjs";

task ("D4: an owner sees who changed a price, and undoes a former manager's changes", async () => {
  const { id, room, settings } = await hotel (), clerk = await account ();
  await api ("PATCH", `/v1/offers/${room}`, { capacity: 1 });
  await api ("POST", `/v1/providers/${id}/members`, { members: [{ login: clerk.login, role: "owner" }] });
  const book = (name, from) => api ("POST", "/v1/reservations", { ...stay (room, from), contact: { name } });
  const booked = [await book ("Ann Daly", 30), await book ("Ben Okri", 40)];
  for (const one of booked) await api ("POST", `/v1/reservations/${one.id}/cancel`, {}, clerk.token);
  await api ("PATCH", `/v1/offers/${room}`, { price_minor: 900 }, clerk.token);
  await api ("PATCH", `/v1/offers/${room}/days`, { first_day: day (50), last_day: day (52), price_minor: 100 }, clerk.token);
  await api ("DELETE", `/v1/providers/${id}/members/${clerk.id}`);
  await book ("Cy Rossi", 40);

  const page = await settings ();
  await advanced (page);
  await follow (page, "Changes");
  await see (page.getByRole ("row", { name: "Standard price: £90.00 → £9.00" }), clerk.login);
  await see (page, /3 days from .*: usual price → £1.00/);
  await checkPage (page, "changes");
  await enter (page, { "Changed by": clerk.login });
  await press (page, "Preview an undo");
  await see (dialog (page).getByRole ("row", { name: "Ann Daly" }), "Can be undone");
  await checkPage (page, "changes-preview");
  await press (page, "Undo these changes");
  await see (page, "Undone: 3 of 4");
  await see (dialog (page).getByRole ("row", { name: "Ben Okri" }), "It is no longer free.");
  assert.equal ((await api ("GET", `/v1/offers/${room}`)).price_minor, 9000);
  assert.equal ((await api ("GET", `/v1/reservations/${booked[0].id}`)).state, "confirmed");
}, { sample: true });

task ("a guest sees that a business is suspended, and keeps the other bookings when it is deleted", async () => {
  const group = unique ("town"), leaving = await hotel ({ group }), near = await hotel ({ group, address: "1 Quay" }), user = await account ();
  const items = (...hotels) => hotels.flatMap (one => stay (one.room).items);
  const book = async (...hotels) => (await api ("POST", "/v1/reservations", { mode: "book", items: items (...hotels) }, user.token)).id;
  const far = [await hotel (), await hotel (), await hotel ()];
  const moved = await book (near), bookings = [moved, await book (leaving, near), await book (...far, leaving), await book (leaving, ...far)];
  await api ("POST", "/v1/invoices", { about: moved, buyer_name: "Ann" });
  await api ("POST", `/v1/reservations/${moved}/move`, { items: items (leaving) }, user.token);
  for (const id of bookings) await api ("POST", `/v1/reservations/${id}/cancel`, {}, user.token);
  await api ("POST", `/v1/providers/${leaving.id}/suspension`, {});
  const page = await visit (`/${leaving.id}`, { user });
  await see (page, "This business is suspended");
  await checkPage (page, "suspended");
  execFileSync (`${process.env.BIN}/maitre`, ["catalog", "delete", leaving.id, "--yes"]);
  assert.equal ((await api ("GET", "/v1/reservations", undefined, user.token)).reservations.length, 3);
  assert.equal ((await api ("GET", `/v1/invoices?provider=${near.id}`)).invoices.length, 2, "the invoice and its credit note");
  for (const [i, path] of ["", ...bookings.slice (1).map (id => `/${id}`)].entries ()) {
    await page.goto (`/bookings${path}`);
    if (!path) await follow (page, "Past");
    await see (page, /cancelled/i);
    await (i === 2 ? checkPage (page, "deleted-part") : settled (page));
    assert.deepEqual (await page.getByRole ("alert").allInnerTexts (), []);
  }
});

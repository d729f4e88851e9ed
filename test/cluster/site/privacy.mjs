// Privacy and accounts.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { call } from "../gateway/door.mjs";
import { newFactor, totp } from "../gateway/totp.mjs";
import { ask, until } from "../worker/rig.mjs";
import { account, api, checkPage, day, password, phone, task, visit } from "./browser.mjs";
import { datesOf, fillContact, select } from "./guest_town.mjs";
import { dialog, downloaded, enter, follow, hotel, picture, press, save, see, stay, withMail } from "./owner_helpers.mjs";

const guestKey = () => `guest.${randomBytes (32).toString ("base64url")}`;
const status = async (path, token) => (await call ("GET", path, { token })).code;
const linkTo = async reservation => (await ask ("reserve.GuestKey", { reservation })).token;
const nameIn = async id => (await api ("GET", `/v1/reservations/${id}`)).contact?.name;

async function cancelled (room, name, token = guestKey ()) {
  const { id } = await api ("POST", "/v1/reservations", { ...stay (room), contact: { name } }, token);
  await api ("POST", `/v1/reservations/${id}/cancel`);
  return id;
}

task ("P1: pages, widget and mails have the business's logo and legal texts, and a booking records the accepted terms", () => withMail (async mailTo => {
  const { id, settings } = await hotel ({ name: "Seaview" }), owner = await settings ("/legal");
  await owner.getByLabel ("Upload a logo").setInputFiles (picture (120, 60));
  await owner.getByRole ("img", { name: "Logo" }).waitFor ();
  await save (owner, "Legal texts", { Imprint: "Seaview Ltd\n<b>No. 4711</b>", "Terms and conditions": "No dogs.", "Privacy notice": "We keep little." });
  await checkPage (owner, "privacy-legal-settings");
  const { logo, photos } = await api ("GET", `/v1/providers/${id}`);
  assert.equal (photos, undefined);

  const widget = await visit (`/embed/${id}`);
  await widget.locator (`header img[src$="${logo.id}"]`).waitFor ();
  await follow (widget, "Imprint, terms and privacy");
  await see (widget, "<b>No. 4711</b>");
  await checkPage (widget, "privacy-legal");

  const page = await visit (`/${id}${datesOf (30, 2)}`, { viewport: phone });
  await see (page.getByRole ("banner"), "Seaview");
  await select (page, "Double room");
  await follow (page, "Continue");
  await fillContact (page);
  await press (page, "Book for £180.00");
  await see (page, "Please accept the terms.");
  await enter (page, { "I accept the terms of Seaview": true });
  await checkPage (page, "privacy-checkout");
  await api ("PUT", `/v1/providers/${id}/legal`, { conditions: "No cats." });
  await press (page, "Book for £180.00");
  await see (page, "The terms have just changed.");
  await page.getByRole ("checkbox", { name: "I accept", checked: false }).click ();
  await press (page, "Book for £180.00");
  await see (page, "Accepted terms (revision 2)");
  await checkPage (page, "privacy-booking");

  const mail = await mailTo ("ann@example.com", "Seaview");
  assert.ok (mail.html.includes (`/v1/photos/${logo.id}`) && mail.html.includes ("&lt;b&gt;No. 4711"));
  await api ("PUT", `/v1/providers/${id}/legal`, { conditions: "No guests." });
  await page.goto (mail.links.find (link => link.includes ("/legal")));
  await see (page, "No cats.");
}));

task ("P1: each business of a joint booking sees only its own accepted terms", async () => {
  const all = await Promise.all ([hotel (), hotel (), hotel ()]), accepted_terms = all.map (({ id }) => ({ provider: id, revision: 1 }));
  for (const { id } of all) await api ("PUT", `/v1/providers/${id}/legal`, { conditions: "No dogs." });
  await api ("POST", "/v1/reservations", { mode: "book", items: all.flatMap (({ room }) => stay (room).items), accepted_terms }, (await account ()).token);
  for (const { id, user } of all) {
    const seen = await until (async () => (await api ("GET", `/v1/reservations?provider=${id}`, undefined, user.token)).reservations[0], "the booking");
    assert.deepEqual (seen.accepted_terms, [{ provider: id, revision: 1 }]);
  }
}, { sample: true });

task ("P2: log in with a second factor, and require it of staff", async () => {
  const { id, user, settings } = await hotel (), clerk = await account (), bookings = `/v1/reservations?provider=${id}`;
  await api ("POST", `/v1/providers/${id}/members`, { members: [{ login: clerk.login, role: "staff" }] });
  const page = await settings ("/staff");
  await enter (page, { "Require it of all staff": true });
  await press (page, "Save");
  await see (page, "Turn on two-step login for your own account first.");
  await follow (page, "Account");
  await press (page, "Discard changes");
  await press (page, "Turn on");
  const key = (await dialog (page).locator ("code").first ().innerText ()).replaceAll (" ", "");
  const [recovery] = (await downloaded (page, "Download the codes")).split ("\n");
  await checkPage (page, "privacy-factor");
  await enter (dialog (page), { Password: password, "Code from the app": totp (key) });
  await press (dialog (page), "Turn on");
  await page.getByRole ("dialog").waitFor ({ state: "detached" });
  await see (page, "Recovery codes left: 10.");
  await until (async () => await status (bookings, user.token) === 401, "the end of earlier sessions");

  const other = await visit (`/staff/${id}/settings/staff`);
  await enter (other, { "E-mail or login": user.login, Password: password });
  await press (other, "Log in");
  await enter (other, { "Code or recovery code": recovery });
  await press (other, "Log in");
  assert.equal (await status (bookings, clerk.token), 200);
  await save (other, "Two-step login", { "Require it of all staff": true });
  assert.equal (await status (bookings, clerk.token), 403);
  await see (await visit (`/staff/${id}`, { user: clerk }), "This business requires two-step login");

  const credentials = { login: clerk.login, password }, factor = newFactor ();
  await api ("POST", "/v1/factor", { ...credentials, ...factor });
  const { session, sequence, refresh_token } = await api ("POST", "/v1/login", { ...credentials, otp: factor.otp });
  const { access_token } = await api ("POST", "/v1/refresh", { login: clerk.login, session, sequence, refresh_token });
  assert.equal (await status (bookings, access_token), 200);

  await enter (page, { "Current password": password, "New password": "walnut ferry lantern" });
  await press (page, "Change my password");
  await enter (page, { "Code or recovery code": totp (key, 1) });
  await press (page, "Change my password");
  await page.getByRole ("heading", { name: "Log in" }).waitFor ();
}, { sample: true });

task ("P2: confirm an address, and get a mail there when the password changes", () => withMail (async mailTo => {
  const user = await account (), email = `${user.login}@example.com`;
  await api ("PUT", `/v1/users/${user.login}/profile`, { profile: { email } });
  const page = await visit ("/account", { user, viewport: phone });
  await checkPage (page, "privacy-account");
  await press (page, "Send me a link");
  await page.goto ((await mailTo (email, "Confirm your e-mail address")).links[0]);
  await enter (page, { Password: password });
  await press (page, "Confirm my address");
  await see (page, `${email} is confirmed.`);
  await api ("PUT", `/v1/users/${user.login}/profile`, { profile: { email: "other@example.com" } });
  await enter (page, { "Current password": password, "New password": "password123" });
  await press (page, "Change my password");
  await see (page, "too easy to guess");
  await enter (page, { "New password": "walnut ferry lantern" });
  await press (page, "Change my password");
  assert.ok ((await mailTo (email, "Your password was changed")).text.includes (user.login));
}));

task ("P3: correcting an address ends the link that was mailed to it", async () => {
  const { room } = await hotel (), key = guestKey ();
  const { id } = await api ("POST", "/v1/reservations", { ...stay (room), contact: { name: "Ann", email: "wrong@example.com" } }, key);
  const old = await linkTo (id), paths = [`/v1/reservations/${id}`, `/v1/invoices?about=${id}`, `/v1/personal-data/${id}`];
  const statuses = token => Promise.all (paths.map (path => status (path, token)));
  assert.equal ((await api ("PATCH", paths[0], { contact: { name: "Ann Daly" } }, old)).contact.name, "Ann Daly");
  assert.deepEqual (await statuses (old), [200, 200, 200]);
  await api ("PATCH", paths[0], { contact: { email: "ann@example.org" } });
  assert.deepEqual (await statuses (old), [401, 401, 401]);
  assert.equal ((await call ("POST", `${paths[0]}/cancel`, { token: old })).code, 401);
  for (const token of [key, await linkTo (id)]) assert.deepEqual (await statuses (token), [200, 200, 200]);
}, { sample: true });

task ("P3: guests export and erase their own data, with or without an account", async () => {
  const { room } = await hotel (), id = await cancelled (room, "Ann Daly");
  const guest = await visit (`/bookings/${id}#key=${await linkTo (id)}`, { viewport: phone });
  assert.equal (JSON.parse (await downloaded (guest, "Download my data")).reservation.contact.name, "Ann Daly");
  await press (guest, "Erase my details");
  await press (dialog (guest), "Erase for good");
  await see (guest, "The details are erased.");
  assert.equal (await nameIn (id), undefined);

  const user = await account (), past = await cancelled (room, "Bob Moor", user.token);
  const coming = await api ("POST", "/v1/reservations", { ...stay (room), contact: { name: "Bob Moor" } }, user.token);
  const page = await visit ("/account", { user, viewport: phone });
  const erase = async Password => {
    await enter (dialog (page), { Password });
    await press (page, "Erase for good");
  };
  await press (page, "Erase my account");
  await erase ("not this one");
  await see (page, "The login or the password is wrong.");
  assert.equal (await nameIn (past), "Bob Moor");
  await erase (password);
  await see (page, "Your account stays while you have open bookings");
  await checkPage (page, "privacy-close");
  assert.deepEqual ([await nameIn (past), await nameIn (coming.id)], [undefined, "Bob Moor"]);
  await api ("POST", `/v1/reservations/${coming.id}/cancel`);
  await erase (password);
  await page.waitForURL ("/");
  assert.equal (await nameIn (coming.id), undefined);
  assert.equal ((await call ("POST", "/v1/login", { body: { login: user.login, password } })).code, 401);
});

task ("P3: a guest who owes a fee cannot erase their contact until it is paid", async () => {
  const { room } = await hotel (), user = await account ();
  await api ("PATCH", `/v1/offers/${room}`, { terms: { cancellation: [{ kind: "percent", value: 100 }] } });
  const id = await cancelled (room, "Bob Moor", user.token);
  const erase = () => api ("POST", "/v1/erasures", { about: id, person: user.id }, user.token);
  assert.equal ((await erase ()).kept, 1);
  assert.equal ((await call ("DELETE", `/v1/personal-data/${id}`, { token: user.token })).code, 409);
  assert.equal (await nameIn (id), "Bob Moor");
  await api ("POST", "/v1/payments", { about: id, way: "desk" });
  await erase ();
  assert.equal (await nameIn (id), undefined);
}, { sample: true });

task ("P3: the owner exports and erases one guest, and sees who exported guests' data", async () => {
  const { id, room, settings } = await hotel (), clerk = await account (), ids = [];
  await api ("POST", `/v1/providers/${id}/members`, { members: [{ login: clerk.login, role: "staff" }] });
  for (const name of ["Ann Daly", "Ann Daly", "Tom Daly"]) ids.push (await cancelled (room, name));
  await downloaded (await visit (`/staff/${id}/bookings`, { user: clerk }), "Export CSV");
  const page = await settings ("/guest-data");
  await see (page.getByRole ("row", { name: clerk.login }), "Exported a list");
  await enter (page, { "Name, e-mail or telephone": "daly" });
  await press (page, "Search");
  await enter (page, { "Tom Daly": false });
  assert.deepEqual (JSON.parse (await downloaded (page, "Export the selected (2)")).map (one => one.reservation.contact.name), ["Ann Daly", "Ann Daly"]);
  await press (page, "Erase the selected (2)");
  await press (dialog (page), "Erase for good");
  await see (page, "The details are erased.");
  await see (page, "Exported a guest's details");
  await checkPage (page, "privacy-guest-data");
  assert.deepEqual (await Promise.all (ids.map (nameIn)), [undefined, undefined, "Tom Daly"]);
});

task ("D11: invite a housekeeper and a waiter by e-mail, who see no reports", () => withMail (async mailTo => {
  const { id, room, settings } = await hotel (), owner = await settings ("/staff"), waiter = await account ();
  await api ("POST", `/v1/offers/${room}/units`, { units: ["11", "12", "13", "14", "15"].map (name => ({ name })) });
  await api ("POST", "/v1/reservations", { ...stay (room, 0), contact: { name: "Ann Daly" } });
  for (const job of ["Housekeeper", "Waiter"]) {
    await enter (owner, { "E-mail or login": `${job}@example.com` });
    await owner.getByRole ("radio", { name: job }).check ();
    await press (owner, "Send the invitation");
    await see (owner, `${job}@example.com: ${job}`);
  }
  await checkPage (owner, "privacy-staff");
  const page = await visit ((await mailTo ("Housekeeper@example.com", "Join the team")).links[0], { viewport: phone });
  await enter (page, { Name: "Maria", Password: password });
  await press (page, "Create my account");
  await press (page, "Accept the invitation");
  await press (page, "Mark dirty: 12");
  await see (page, "Room 12 is dirty.");
  await see (page, "Arrival");
  await checkPage (page, "privacy-housekeeper");

  const tab = await visit ((await mailTo ("Waiter@example.com", "Join the team")).links[0], { user: waiter });
  await press (tab, `Accept as ${waiter.login} instead`);
  await see (tab, "Ann Daly");
  assert.equal (await tab.getByRole ("link", { name: "Reports", includeHidden: true }).count (), 0);

  await owner.reload ();
  await owner.getByRole ("rowheader", { name: "Maria", exact: true }).waitFor ();
  const { login } = await (await page.request.get ("/v1/session")).json ();
  const { access_token } = await api ("POST", "/v1/login", { login, password });
  for (const token of [access_token, waiter.token])
    for (const path of [`/v1/reports/${id}/takings?first_day=${day ()}&last_day=${day ()}`, `/v1/payments?provider=${id}`, `/v1/invoices?provider=${id}`])
      assert.equal (await status (path, token), 403, path);
  assert.equal (await status (`/v1/reservations?provider=${id}`, access_token), 403);
  const { stays } = await api ("GET", `/v1/providers/${id}/plan`, undefined, access_token);
  assert.deepEqual (stays.map (one => [one.guest, one.due_minor]), [[undefined, undefined]]);
}));

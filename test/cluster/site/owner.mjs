// Opening a business, its staff, its webhooks, and its booking form on its own site.
import assert from "node:assert/strict";
import { createServer } from "node:http";
import { call } from "../gateway/door.mjs";
import { listen, until } from "../worker/rig.mjs";
import { account, api, checkPage, cluster, day, password, task, unique, url, visit } from "./browser.mjs";
import { dialog, enter, follow, hotel, picture, press, section, see, setPolicy, stay, withWorker } from "./owner_helpers.mjs";

async function create (page, kind, name) {
  await page.getByRole ("radio", { name: kind }).check ();
  await enter (page, { "Name of the business": name });
  await press (page, "Create my business");
  await page.getByRole ("heading", { name: `Set up ${name}` }).waitFor ();
  return new URL (page.url ()).pathname.split ("/")[2];
}

const offersOf = async provider => (await api ("GET", `/v1/offers?provider=${provider}`)).offers;

task ("O1: a new account opens a hotel that takes bookings", async () => {
  await setPolicy ("open");
  const login = unique ("ann"), name = unique ("Café Seaview ");
  const page = await visit ("/setup", { timezoneId: "Europe/London" });
  await follow (page, "Create an account");
  await enter (page, { Name: "Ann Daly", "E-mail": "ann@example.com", Login: login, Password: password });
  await press (page, "Create my account");
  await page.getByLabel ("Name of the business").waitFor ();
  await checkPage (page, "setup-start");
  const id = await create (page, "Hotel", name);
  await enter (page, { Description: "Above the harbour.", "Street address": "1 Quay Street", Telephone: "01632 960001", "E-mail": "desk@example.com" });
  await checkPage (page, "setup-details");
  await press (page, "Save and continue");
  await see (page, "Which rooms do you have?");
  await enter (page, { Name: "Double room", "Room numbers": "101-103, 101", "Price per night": "1,250", "VAT (%)": "7.5" });
  await press (page, "Add room type");
  await page.getByRole ("alert").waitFor ();
  await enter (page, { "Room numbers": "101-103, Garden" });
  await press (page, "Add room type");
  await page.getByRole ("row", { name: "Double room 4 rooms £1,250.00 per night On sale" }).waitFor ();
  await checkPage (page, "setup-rooms");
  await press (page, "Continue");
  await page.getByLabel ("Add photos").setInputFiles (picture (2000, 1000));
  await press (page, "Continue");
  await see (page, "You are open for bookings");
  await checkPage (page, "setup-done");

  const provider = await api ("GET", `/v1/providers/${id}`), offers = await offersOf (id);
  assert.equal (await page.getByLabel ("Address of your page").inputValue (), `${url}/${provider.short_name}`);
  assert.match (provider.short_name, /^cafe-seaview-/);
  assert.deepEqual ([provider.zone, provider.email, provider.photos[0].width], ["Europe/London", "desk@example.com", 1600]);
  assert.deepEqual (offers.map (offer => offer.tax_rate), [750], "the refused attempt left no second offer");
  assert.equal ((await api ("POST", "/v1/reservations", stay (offers[0].id), (await account ()).token)).total_minor, 250000);
  await page.goto ("/business");
  await page.waitForURL (`**/staff/${id}**`);
}, { sample: true });

task ("O1: a restaurant opens once it is approved, while a node and the gateway are killed", async () => {
  await setPolicy ("closed");
  const user = await account (), name = unique ("Copper Pot ");
  const page = await visit ("/setup", { user, timezoneId: "Asia/Kathmandu" });
  await see (page, "the operator adds new businesses");
  const opening = async () => (await call ("POST", "/v1/signup/providers", { token: user.token, body: { kind: "band", name } })).json.reason;
  assert.equal (await opening (), "NOT_STAFF");

  const admin = await visit ("/admin/businesses", { user: await account ("admin") });
  await admin.getByRole ("radio", { name: "Anybody whom you approve" }).check ();
  await press (admin, "Save");
  await page.getByRole ("radio", { name: "Restaurant" }).check ();
  await enter (page, { "Name of the business": name, "Note for the operator": "Forty seats <b>by the quay</b>" });
  await press (page, "Ask for approval");
  await see (page, "Waiting for approval");
  await checkPage (page, "setup-waiting");
  assert.equal (await opening (), "NOT_APPROVED");
  await admin.reload ();
  await checkPage (admin, "admin-applications");
  await press (admin, `Review ${name}`);
  await see (dialog (admin), user.login);
  await see (dialog (admin), "Forty seats <b>by the quay</b>");
  await enter (dialog (admin), { "Your answer": "Welcome!" });
  await checkPage (admin, "admin-review");
  await press (admin, "Approve");
  await admin.close ();

  await see (page, "You are approved. The operator wrote: “Welcome!”");
  await cluster ("kill", "2");
  await cluster ("kill", "gateway");
  await press (page, "Create my business");
  await cluster ("start", "gateway");
  await page.getByRole ("heading", { name: `Set up ${name}` }).waitFor ({ timeout: 60000 });
  await cluster ("start", "2");
  const { providers } = await api ("GET", "/v1/providers?mine=true", undefined, user.token);
  assert.equal (providers.length, 1);
  const [{ id }] = providers;
  await see (await visit ("/setup", { user }), `You already have ${name}.`);
  await press (page, "Save and continue");
  await enter (page, { Opens: "17:00", Closes: "01:00" });
  await checkPage (page, "setup-hours");
  await press (page, "Save and continue");
  await enter (page, { "Most guests per table": "4", "Table numbers": "T1-T3", Currency: "NPR" });
  await press (page, "Add tables");
  await press (page, "Continue");
  await see (page, "How can guests order?");
  await press (page, "Save and continue");
  await enter (page, { Dish: "Momos", Price: "450", Gluten: true });
  await press (page, "Add dish");
  await page.getByRole ("row", { name: /Momos Mains NPR.450\.00/ }).waitFor ();
  await checkPage (page, "setup-menu");

  const [table, dish] = await offersOf (id), guest = (await account ()).token;
  assert.deepEqual (dish.dish.allergens, ["gluten"]);
  const book = (from, to) => call ("POST", "/v1/reservations", { token: guest,
    body: { mode: "book", items: [{ offer: table.id, people: 4, from: `${day (3)}T${from}+05:45`, to: `${day (3)}T${to}+05:45` }] } });
  assert.equal ((await book ("19:30", "21:30")).code, 201);
  assert.equal ((await book ("12:00", "14:00")).json.reason, "SHUT");
  assert.equal ((await book ("17:00", "23:00")).code >= 400, true, "a party keeps its table only for the turn time");
});

task ("O1: one owner opens courts that keep to their hours, and a band that takes requests", async () => {
  await setPolicy ("open");
  const user = await account (), guest = (await account ()).token;
  const page = await visit ("/business", { user, timezoneId: "UTC" });
  await see (page, "You do not work for any business yet");
  await checkPage (page, "businesses-empty");
  await follow (page, "Open a business");
  const club = await create (page, "Sports club", unique ("Courts "));
  await press (page, "Save and continue");
  await see (page, "When are you open?");
  await press (page, "Save and continue");
  await enter (page, { Name: "Tennis court", "Court numbers": "A, B", "Price per half hour": "9" });
  await press (page, "Add court type");
  await see (page, "On sale");
  const [court] = await offersOf (club);
  const play = hour => call ("POST", "/v1/reservations", { token: guest,
    body: { mode: "book", items: [{ offer: court.id, from: `${day (3)}T${hour}:00Z`, to: `${day (3)}T${hour}:30Z` }] } });
  assert.equal ((await play ("10")).json.total_minor, 900);
  assert.equal ((await play ("03")).json.reason, "SHUT");

  await page.goto ("/setup");
  const band = await create (page, "Band", unique ("The Gulls "));
  await press (page, "Save and continue");
  await enter (page, { Name: "An evening", "Price per day": "850" });
  await press (page, "Add offer");
  await see (page, "On sale");
  const [evening] = await offersOf (band);
  assert.equal ((await call ("POST", "/v1/reservations", { token: guest, body: stay (evening.id) })).json.reason, "NEEDS_APPROVAL");
  await page.goto ("/business");
  await page.getByRole ("link", { name: "The Gulls" }).waitFor ();
  await checkPage (page, "businesses");
});

task ("O6: add staff, change a role and remove them", async () => {
  const { id, settings } = await hotel (), clerk = await account ();
  const page = await settings ("/staff");
  await enter (page, { "E-mail or login": "nobody-at-all" });
  await press (page, "Add to staff");
  await see (page, "Nobody has the login nobody-at-all");
  await enter (page, { "E-mail or login": clerk.login });
  await press (page, "Add to staff");
  const role = async () => (await api ("GET", `/v1/providers/${id}/members`)).members.find (({ member }) => member === clerk.id)?.role;
  await page.getByLabel (`Role of ${clerk.login}`).waitFor ();
  assert.equal (await role (), "staff");
  await checkPage (page, "settings-staff");
  await see (await visit (`/staff/${id}/settings/staff`, { user: clerk }), "Only an owner");
  await enter (page, { [`Role of ${clerk.login}`]: "Owner" });
  await see (page, `The role of ${clerk.login} is changed.`);
  assert.equal (await role (), "owner");
  await press (page, `Remove ${clerk.login}`);
  await press (page, "Remove from staff");
  await page.getByLabel (`Role of ${clerk.login}`).waitFor ({ state: "detached" });
  assert.equal (await role (), undefined);
});

task ("O6: a webhook gets a booking, and is switched on again after 410 Gone", async () => {
  const { room, settings } = await hotel (), received = [];
  let status = 410;
  const origin = `http://127.0.0.1:${await listen (createServer ((request, response) => {
    received.push (status);
    response.writeHead (status, { connection: "close" }).end ();
  }))}`;
  const page = await settings ("/webhooks");
  await checkPage (page, "settings-webhooks-empty");
  await withWorker ([`--hooks ${origin}`], async () => {
    await press (page, "New webhook");
    await enter (dialog (page), { URL: `${origin}/in`, Bookings: true });
    await checkPage (page, "settings-webhook-new");
    await press (page, "Add webhook");
    assert.match (await page.getByLabel ("Secret", { exact: true }).inputValue (), /^whsec_/);
    await press (page, "Close");
    await api ("POST", "/v1/reservations", stay (room));
    await until (async () => (await api ("GET", "/v1/hooks?page_size=1000")).hooks.some (hook => hook.url === `${origin}/in` && hook.disabled_at), "410");
    await page.reload ();
    await checkPage (page, "settings-webhooks");
    status = 204;
    await press (page, `Switch on ${origin}/in`);
    await page.getByText ("410 Gone”").waitFor ({ state: "detached" });
    await api ("POST", "/v1/reservations", stay (room));
    await until (() => received.includes (204), "a delivery");
  });
});

task ("O6: only the named site frames the booking form, which never acts as the person who is logged in", async () => {
  const { id, user, settings } = await hotel (), rival = await hotel ();
  let html = "";
  const site = async () => `http://127.0.0.1:${await listen (createServer ((_, response) =>
    response.writeHead (200, { "content-type": "text/html", connection: "close" }).end (html)))}`;
  const own = await site (), other = await site ();
  const page = await settings ("/website");
  await enter (page, { "Address of your site": `${own}/rooms?from=menu` });
  await press (page, "Allow this site");
  await section (page, "Allowed sites").getByRole ("rowheader", { name: own, exact: true }).waitFor ();
  await checkPage (page, "settings-website");
  const code = await page.getByLabel ("Code for your page").inputValue ();

  // Another port of one host is the same site to a browser, so it would send the cookie. This tab has the owner's.
  const tab = await page.context ().newPage (), requests = [];
  tab.on ("request", request => /\/v1\/(?!photos)/.test (request.url ()) && requests.push (request));
  const show = async (origin, path) => {
    html = path ? code.replace (`/embed/${id}`, path) : code;
    await tab.goto (origin);
    return tab.frames ()[1];
  };
  const isRefused = async action => {
    const isBlocked = request => request.failure ().errorText === "net::ERR_BLOCKED_BY_RESPONSE";
    await Promise.all ([tab.waitForEvent ("requestfailed", isBlocked), action ()]);
  };

  const frame = await show (own);
  await see (frame, "Double room");
  assert.ok (requests.length > 0);
  for (const request of requests) assert.equal ((await request.allHeaders ()).cookie, undefined, request.url ());
  assert.equal (await frame.getByText ("Log out").count (), 0);
  await frame.evaluate (() => {
    history.pushState (null, "", "/account");
    dispatchEvent (new PopStateEvent ("popstate"));
  });
  await see (frame, "This page is not part of the booking form.");
  await isRefused (() => frame.evaluate (() => location.reload ()));
  await see (await show (own, `/%65mbed/${id}`), "This page is not part of the booking form.");

  await isRefused (() => show (other));
  for (const path of [`/${id}`, `/staff/${id}/settings`, `/embed/${rival.id}`, `/embed/${id}/../../account`])
    await isRefused (() => show (own, path));
  await api ("PATCH", `/v1/providers/${id}`, { embed_origins: null }, user.token);
  await isRefused (() => show (own));
}, { sample: true });

// A user's own account, and the administration.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { call } from "../gateway/door.mjs";
import { until } from "../worker/rig.mjs";
import { mailServer } from "../worker/smtp.mjs";
import { account, api, checkPage, cluster, password, phone, task, unique, visit } from "./browser.mjs";
import { dialog, enter, follow, hotel, press, section, see, stay, withWorker } from "./owner_helpers.mjs";

const { BIN, CLUSTER } = process.env;

const logsIn = async (login, secret) => (await call ("POST", "/v1/login", { body: { login, password: secret } })).code === 200;
const mailOptions = server => [`--mail ${server.url}`, "--mail-from desk@example.com"];

task ("G15: register in German, edit the profile, change the password and download one's data", async () => {
  const taken = await account (), login = unique ("jörg");
  const page = await visit ("/login?back=/account", { viewport: phone, locale: "de-DE" });
  await follow (page, "Konto erstellen");
  await enter (page, { Name: "Jörg Müller", "E-Mail": "joerg@example.com", Benutzername: taken.login, Passwort: password });
  await press (page, "Mein Konto erstellen");
  await see (page, "Dieser Benutzername ist vergeben.");
  await checkPage (page, "register");
  await enter (page, { Benutzername: login });
  await press (page, "Mein Konto erstellen");
  await enter (page, { Telefon: "030 1234", Lieferadressen: "Kai 1\n\nMarkt 2" });
  await press (page, "Angaben speichern");
  await see (page, "Ihre Angaben wurden gespeichert.");
  assert.deepEqual ((await api ("GET", `/v1/users/${encodeURIComponent (login)}/profile`)).profile,
    { name: "Jörg Müller", email: "joerg@example.com", language: "de", telephone: "030 1234", addresses: ["Kai 1", "Markt 2"] });
  await checkPage (page, "account");

  await enter (page, { "Aktuelles Passwort": "not this one", "Neues Passwort": "walnut ferry lantern" });
  await press (page, "Passwort ändern");
  await see (page, "Das aktuelle Passwort ist falsch.");
  await enter (page, { "Aktuelles Passwort": password });
  await press (page, "Passwort ändern");
  await see (page, "Ihr Passwort wurde geändert.");
  assert.ok (await logsIn (login, "walnut ferry lantern"));
  const [file] = await Promise.all ([page.waitForEvent ("download"), press (page, "Meine Daten herunterladen")]);
  assert.equal (JSON.parse (readFileSync (await file.path (), "utf8")).rows[0].account.profile.telephone, "030 1234");
});

task ("G15: a forgotten password is reset by a mailed link, once", async () => {
  const login = unique ("ann ü#"), server = await mailServer ();
  await api ("POST", "/v1/register", { login, password });
  await api ("PUT", `/v1/users/${encodeURIComponent (login)}/profile`, { profile: { email: "forgetful@example.com" } });
  const page = await visit ("/login", { viewport: phone });
  await withWorker (mailOptions (server), async () => {
    await until (async () => (await api ("GET", "/v1/login/options")).mail, "the worker leads");
    await follow (page, "Forgot your password?");
    await see (page, "We will send a link");
    await enter (page, { "E-mail or login": login });
    await checkPage (page, "reset-ask");
    await press (page, "Send me a link");
    await see (page, "a link is on its way. It works for 2 hours.");
    await until (() => server.mails.some (mail => mail.to === "forgetful@example.com"), "the mail");
  });
  const link = server.mails.find (mail => mail.to === "forgetful@example.com").links.find (one => one.includes ("/reset#"));
  const choose = async (tab, secret) => {
    await enter (tab, { "New password": secret });
    await press (tab, "Save and log in");
  };
  await page.goto (link);
  await page.getByLabel ("New password").waitFor ();
  await checkPage (page, "reset");
  await choose (page, "walnut ferry lantern");
  await page.getByRole ("heading", { name: "Your details" }).waitFor ();
  const later = await visit (link);
  await choose (later, "a third horse");
  await see (later, "This link has expired or was already used.");
  assert.ok (await logsIn (login, "walnut ferry lantern"));
});

task ("G15: see the wallet and fill it by card", async () => {
  const user = await account ();
  const page = await visit ("/account", { user, viewport: phone });
  await follow (page, "Wallet");
  await see (page, "Your wallet is empty.");
  await checkPage (page, "wallet-empty");
  await enter (page, { "Amount to add": "25" });
  await press (page, "Pay £25.00 by card");
  await press (page, "Pay GBP 25.00");
  await see (page, "£25.00 was added to your wallet.");
  await see (page, "Top-up by card");
  await checkPage (page, "wallet");
  assert.equal ((await api ("GET", `/v1/accounts/${user.id}`)).accounts.find (({ kind }) => kind === "wallet").balance_minor, 2500);
});

task ("A1: search accounts, change roles, lock, make a password link, credit a wallet and delete", async () => {
  const user = await account (), name = unique ("Zoë");
  await api ("PUT", `/v1/users/${user.login}/profile`, { profile: { name: `${name} Okri` } });
  await see (await visit ("/admin", { user }), "These pages are for the administrators");
  const page = await visit ("/admin", { user: await account ("admin") });
  await checkPage (page, "admin-accounts");
  await enter (page, { "Login, name or e-mail": `okri ${name.replace ("ë", "e")}` });
  await until (async () => await page.getByRole ("row").count () === 2, "one match");
  await press (page, user.login);
  await enter (dialog (page), { "Operator Acts for": true });
  await press (page, "Save roles");
  await see (page, "Roles saved.");
  await press (page, "Make a password link");
  const link = await page.getByLabel ("Link for a new password").inputValue ();
  await checkPage (page, "admin-account");
  const own = await visit (link);
  await enter (own, { "New password": "walnut ferry lantern" });
  await press (own, "Save and log in");
  await own.getByRole ("link", { name: "Administration" }).waitFor ();

  await press (page, "Record a deposit or payout");
  await enter (dialog (page), { Amount: "40" });
  await press (page, "Record it");
  await press (page, "Add £40.00");
  await see (page, `The balance of ${user.login} is now £40.00.`);
  await press (page, "Lock");
  await press (page, "Lock account");
  await see (page, "This account is locked.");
  assert.ok (!await logsIn (user.login, "walnut ferry lantern"));
  await press (page, "Close");
  await enter (page, { "Login, name or e-mail": "", Role: "Operator", "Only locked": true });
  await page.getByRole ("row", { name: new RegExp (`${user.login} ?Locked.*Customer, Operator`) }).waitFor ();
  await press (page, user.login);
  await press (page, "Delete");
  await press (page, "Delete account");
  await page.getByRole ("button", { name: user.login }).waitFor ({ state: "detached" });
  assert.equal ((await call ("GET", `/v1/users/${user.login}`, { token: process.env.MAITRE_TOKEN })).code, 404);
});

task ("A2: a failed mail is sent again, and a stuck refund is settled", async () => {
  const { id, room } = await hotel (), { name } = await api ("GET", `/v1/providers/${id}`), to = `${unique ("ann")}@example.com`;
  let refuses = true;
  const server = await mailServer ({ refuse: line => refuses && line.includes (to) ? "550 5.1.1 no such mailbox" : undefined });
  await withWorker (mailOptions (server), async () => {
    const unsent = await api ("POST", "/v1/reservations", { ...stay (room), contact: { name: "Ann Daly", email: to } }, (await account ()).token);
    await until (async () => (await api ("GET", `/v1/tasks?dead=true&provider=${id}`)).tasks.length > 0, "the mail fails");
    const desk = await visit (`/staff/${id}/bookings/${unsent.id}`, { user: await account ("operator") });
    await desk.getByText (/An e-mail could not be sent.*no such mailbox/).waitFor ();
    await checkPage (desk, "desk-failed-mail");
    const booking = await api ("POST", "/v1/reservations", stay (room), (await account ()).token);
    const payment = await api ("POST", "/v1/payments", { about: booking.id, way: "desk" });
    await api ("POST", `/v1/reservations/${booking.id}/cancel`, {});
    const page = await visit ("/admin/problems", { user: await account ("operator") });
    const mail = section (page, "Deliveries").getByRole ("row", { name }).first (), refund = section (page, "Payments").getByRole ("row", { name });
    await see (mail, "550");
    await see (refund, "Refund of £180.00");
    await checkPage (page, "admin-problems");
    refuses = false;
    await press (mail, "Retry");
    await until (async () => server.mails.some (one => one.to === to), "the mail");
    await press (refund, "Settled by hand");
    await press (page, "Record as settled");
    await refund.waitFor ({ state: "detached" });
    assert.equal ((await api ("GET", `/v1/payments/${payment.id}`)).refunded_minor, 18000);
  });
});

task ("a session whose token the cluster no longer accepts, as after a restore, leads to the login form", async () => {
  const page = await visit ("/admin/cluster", { user: await account ("operator") });
  await see (page, "Healthy");
  const [cookie] = await page.context ().cookies (), parts = cookie.value.split ("~");
  parts[4] = parts[4].replace (/.{20}(.{4})$/, `${"A".repeat (20)}$1`); // the access token's signature
  await page.context ().addCookies ([{ ...cookie, value: parts.join ("~") }]);
  await page.getByLabel ("Password", { exact: true }).waitFor ();
  assert.deepEqual (await page.context ().cookies (), []);
});

task ("A3: nodes, disks, clocks, the worker and the backup; bookings go on while a node is off", async () => {
  const { room } = await hotel ();
  execFileSync (`${BIN}/maitre`, ["snapshot", "save", `${CLUSTER}/${unique ("backup")}`], { stdio: "pipe" });
  assert.equal ((await call ("GET", "/v1/cluster")).json.nodes[0].free_bytes, undefined, "only operators see disks");
  const page = await visit ("/admin/cluster", { user: await account ("operator") });
  const node = number => page.getByRole ("row", { name: new RegExp (`^Node ${number}`) });
  await see (page, "It sends mails, webhooks and card payments.");
  await see (page, /(Just now|minutes ago), [\d.]+ \w*B/);
  assert.match (await page.getByRole ("main").innerText (), /Last backup\s+\w+,? \d+ \w+ \d{4}/);
  await see (node (3), /used, .* free/);
  await see (node (3), "In step");
  await see (page, "Nothing has been booked since you opened this page.");
  await press (page, "Switch off node 2");
  await press (page, "Switch it off");
  await see (node (2), /^0 of \d+ shards/);
  await api ("POST", "/v1/reservations", stay (room));
  await see (page, "Booking confirmed");
  await checkPage (page, "admin-cluster");
  await press (page, "Switch on node 2");
  await see (node (2), "Running");
  await cluster ("kill", "3");
  await node (3).getByText ("Unreachable").waitFor ({ timeout: 60000 });
  await see (page, "Needs attention");
  await see (page, "Node 3 (127.0.0.1) does not answer.");
  await see (page, /scripts\/cluster start 3/);
  assert.equal (await page.getByRole ("button", { name: /Switch off/ }).count (), 0);
  await checkPage (page, "admin-cluster-problem");
  await cluster ("start", "3");
  await page.getByText ("Healthy").waitFor ({ timeout: 60000 });
});

task ("S8: an administrator finds a business, suspends it and lets it resume", async () => {
  const name = unique ("Gullrock "), { id } = await hotel ({ name });
  const isSuspended = async () => "suspended_at" in await api ("GET", `/v1/providers/${id}`);
  const page = await visit ("/admin/businesses", { user: await account ("admin") });
  await enter (page, { "Name, address or e-mail": name.toLowerCase () });
  await press (page, `Suspend ${name}`);
  await press (page, "Suspend it");
  await see (page, "Suspended since");
  await checkPage (page, "admin-suspended");
  assert.equal (await isSuspended (), true);
  await page.goto ("/admin/businesses?suspended=true");
  await press (page, `Resume ${name}`);
  await see (page, `${name} takes bookings again.`);
  assert.equal (await isSuspended (), false);
});

task ("S8: the tiles say that mails are failing when the status does", async () => {
  const page = await visit ("/admin/cluster", { user: await account ("operator") });
  // A mail has to fail three times before the cluster reports it, which takes too long.
  const problems = [{ kind: "mail_failing", severity: "warning", message: "Mail cannot be sent.", advice: "Check the mail server." }];
  const json = { ...await api ("GET", "/v1/cluster"), healthy: true, activity: { worker_active: true }, problems };
  await page.route (/\/v1\/cluster\?/, route => route.fulfill ({ json }));
  await see (page, "Mails are failing.");
  await see (page, "Healthy, with warnings");
  assert.equal (await page.getByText ("It sends mails").count (), 0);
});

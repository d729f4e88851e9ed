// Accounts by e-mail address, and applications.
import assert from "node:assert/strict";
import { randomBytes } from "node:crypto";
import { call } from "../gateway/door.mjs";
import { newFactor, recoveryCode } from "../gateway/totp.mjs";
import { ask, until } from "../worker/rig.mjs";
import { account, api, checkPage, day, password, phone, task, unique, visit } from "./browser.mjs";
import { business, checkOut, offer } from "./guest_town.mjs";
import { enter, follow, hotel, press, see, stay, withMail } from "./owner_helpers.mjs";

const other = "walnut ferry lantern";
const newAddress = () => `${unique ("ann")}@example.com`;
const guestKey = () => `guest.${randomBytes (32).toString ("base64url")}`;
const post = async (path, body, token) => (await call ("POST", path, { body, token })).json;

/** The login that the address leads to, or the reason why not. */
async function byEmail (email, secret = password, otp) {
  const { login, reason } = await post ("/v1/login/email", { email, password: secret, otp });
  return login ?? reason;
}

async function withAddress (email, { confirmed }) {
  const user = await account (), code = randomBytes (16).toString ("hex");
  await api ("PUT", `/v1/users/${user.login}/profile`, { profile: { email } }, user.token);
  if (!confirmed) return user;
  await api ("POST", `/v1/users/${user.login}/confirmation`);
  await ask ("auth.IssueConfirmation", { user: user.id, code });
  await api ("POST", `/v1/users/${user.login}/confirm`, { code }, user.token);
  return user;
}

async function withLoginAddress (email) {
  const { proof } = await ask ("auth.ProveEmail", { email });
  return (await api ("POST", "/v1/register", { login: unique ("ann"), password, address: { email, proof } })).login;
}

async function register (page, name, email) {
  await enter (page, { Name: name, "E-mail": email, Password: password });
  await press (page, "Create my account");
}

async function logIn (page, name) {
  await enter (page, { "E-mail or login": name, Password: password });
  await press (page, "Log in");
}

task ("N3: only a confirmed address identifies an account, and each identifies one", async () => {
  const email = `${"long".repeat (12)}${newAddress ()}`;
  await withAddress (email, { confirmed: false });
  assert.equal (await byEmail (email), "BAD_CREDENTIALS");
  const both = await Promise.all ([0, 1].map (() => withAddress (email, { confirmed: true })));
  const winner = await byEmail (email.toUpperCase ()), [first, second] = winner === both[0].login ? both : both.reverse ();
  const claim = async user => (await api ("POST", `/v1/principals/${user.id}/aliases`, undefined, user.token)).by_email;
  assert.deepEqual ([winner, await claim (second), await claim (first)], [first.login, false, true]);
  await api ("POST", "/v1/login", { login: second.login, password });
  for (const [path, more] of [["/v1/login/email", { password: other }], ["/v1/forgot-password/email", {}]]) {
    const answer = async address => ({ ...await post (path, { email: address, ...more }), request_id: "" });
    assert.deepEqual (await answer (email), await answer (newAddress ()));
  }
  // The second is now like an account of an earlier release, or one whose node died half way: confirmed, but not entered.
  await api ("DELETE", `/v1/users/${first.login}`);
  await api ("POST", "/v1/register", { login: first.login, password });
  assert.equal (await byEmail (email), "BAD_CREDENTIALS");
  assert.ok (await claim (second));
  await api ("POST", "/v1/factor", { login: second.login, password, ...newFactor () });
  assert.deepEqual ([await byEmail (email), await byEmail (email, password, recoveryCode)], ["OTP_REQUIRED", second.login]);
}, { sample: true });

task ("N3: a login that looks like an address keeps working and blocks nobody, and guesses are limited", async () => {
  const email = newAddress ();
  await api ("POST", "/v1/register", { login: email, password: other });
  const owner = await withAddress (email, { confirmed: true });
  assert.deepEqual ([await byEmail (email), await byEmail (email, other)], [owner.login, email]);
  let reason = "BAD_CREDENTIALS";
  for (let i = 0; i < 20 && reason === "BAD_CREDENTIALS"; i++) reason = await byEmail (email + "\t".repeat (i), `guess ${i}`);
  assert.equal (reason, "TOO_MANY_ATTEMPTS");
});

task ("N3: without mail, register and log in, and no page promises a link", async () => {
  const email = newAddress (), page = await visit ("/register?back=/account", { viewport: phone });
  await checkPage (page, "accounts-register-no-mail");
  await register (page, "Ann Daly", email);
  await see (page, `You log in as ${email}.`);
  assert.equal (await page.getByRole ("button", { name: /Send me a link|Connect/ }).count (), 0);
  const later = await visit ("/reset");
  await see (later, "This site cannot send mail");
  await later.goto ("/login?back=/account");
  await logIn (later, email);
  await see (later, "Your details");
  const owner = await (await hotel ()).settings ("/staff");
  await enter (owner, { "E-mail or login": email });
  await press (owner, "Add to staff");
  await see (owner, "Anybody can choose a login that looks like an address.");
  await press (owner, "Add by login");
  await owner.getByRole ("rowheader", { name: "Ann Daly" }).waitFor ();
  await checkPage (owner, "accounts-staff");
  const { id, user } = await hotel (), club = await visit (`/staff/${id}/members`, { user });
  await press (club, "Add members");
  await enter (club, { "E-mail addresses or logins": email });
  await press (club, "Save");
  await press (club, "Go back");
  assert.deepEqual ((await api ("GET", `/v1/providers/${id}/groups`)).customers, []);
  await press (club, "Save");
  await press (club, "Add by login");
  await club.getByRole ("rowheader", { name: "Ann Daly" }).waitFor ();
});

async function askToRegister (email) {
  const page = await visit ("/register?back=/account", { viewport: phone });
  await enter (page, { "E-mail": email });
  await press (page, "Send me a link");
  await see (page, `To continue, open the link that we have sent to ${email}.`);
  return page;
}

async function finishRegistering (page, name) {
  await enter (page, { Name: name, Password: password });
  await press (page, "Create my account");
}

task ("N3: register by a mailed link, log in and reset the password by address", () => withMail (async mailTo => {
  const email = newAddress (), page = await askToRegister (email);
  await checkPage (page, "accounts-register");
  await press (page, "Send the link again");
  const [link] = (await mailTo (email, "Create your account")).links, proof = link.split ("/").at (-1);
  for (const address of [{ email: newAddress (), proof }, { email, proof: `1${proof.slice (1)}` }, { email, proof: "-" }])
    assert.equal ((await post ("/v1/register", { login: unique ("eve"), password, address })).reason, "BAD_CODE");
  const tab = await page.context ().newPage ();
  await tab.goto (link);
  await finishRegistering (tab, "Zoë Okri");
  await see (tab, `${email} is confirmed.`);
  await page.evaluate (() => dispatchEvent (new Event ("focus"))); // headless tabs never lose it
  await see (page, "Your details");
  const twice = await visit (link);
  await finishRegistering (twice, "Zoë Again");
  await see (twice, "You already have an account with this address.");
  assert.equal ((await api ("GET", `/v1/users?text=${email}`)).users.length, 1);
  const laptop = await visit ("/login?back=/account");
  await logIn (laptop, email);
  await see (laptop, "Zoë Okri");
  const forgetful = await visit ("/reset");
  await enter (forgetful, { "E-mail or login": email });
  await press (forgetful, "Send me a link");
  await see (forgetful, "is the confirmed address of an account");
  await checkPage (forgetful, "accounts-reset");
  await forgetful.goto ((await mailTo (email, "password")).links[0]);
  await enter (forgetful, { "New password": other });
  await press (forgetful, "Save and log in");
  await see (forgetful, "Your details");
  assert.match (await byEmail (email, other), /^zoe/);
}));

task ("N3: whoever registers an address again is led to their account", () => withMail (async mailTo => {
  const email = newAddress (), again = email.replace ("ann", "Ann");
  await withLoginAddress (email);
  const page = await askToRegister (again), { text, links } = await mailTo (again, "Log in to your account");
  assert.match (text, /You already have an account/);
  await page.goto (links[0]);
  await enter (page, { Password: password });
  await press (page, "Log in");
  await see (page, `${email} is confirmed.`);
}));

task ("N3: a new login address needs the password and the second factor, and the old one is told", () => withMail (async mailTo => {
  const old = newAddress (), email = newAddress (), login = await withLoginAddress (old), factor = newFactor ();
  const spare = "AAAABBBBCCCCDDDD", page = await visit ("/login?back=/account");
  await api ("POST", "/v1/factor", { login, password, ...factor, recovery_codes: [recoveryCode, spare] });
  await logIn (page, old);
  await enter (page, { "Code or recovery code": spare });
  await press (page, "Log in");
  await see (page, "Your details");
  await enter (page, { "E-mail": email });
  await press (page, "Save my details");
  const [link] = (await mailTo (email, "Confirm")).links, address = { email, proof: link.split ("/").at (-1) };
  assert.equal ((await post ("/v1/email", { login, password: other, address })).reason, "BAD_CREDENTIALS");
  assert.equal ((await post ("/v1/email", { login, password, address })).reason, "OTP_REQUIRED");
  await page.goto (link);
  await enter (page, { Password: password, "Code or recovery code": recoveryCode });
  await checkPage (page, "accounts-confirm");
  await press (page, "Confirm my address");
  await see (page, `${email} is confirmed.`);
  assert.match ((await mailTo (old, "address was changed")).text, /If this was not you/);
  assert.deepEqual ([await byEmail (old), await byEmail (email)], ["BAD_CREDENTIALS", "OTP_REQUIRED"]);
}));

const reread = page => page.getByRole ("link", { name: "My bookings" }).click ();

task ("N3: a device whose session has ended goes to the login page, and the one that ended it stays", async () => {
  for (const end of [
    async user => {
      const own = await visit ("/account", { user });
      await own.route ("**/v1/session", async route => { // the pages' reads are refused before the new login
        if (route.request ().method () === "POST")
          await until (async () => (await own.request.get ("/v1/me")).status () === 401, "the old token ends");
        await route.continue ();
      });
      await enter (own, { "Current password": password, "New password": other });
      await press (own, "Change my password");
      await see (own, "Your password is changed.");
      await reread (own);
      await see (own, "You have no upcoming bookings.");
    },
    user => api ("PUT", `/v1/users/${user.login}/lock`, {}),
    user => api ("POST", "/v1/factor", { login: user.login, password, ...newFactor () }),
  ]) {
    const user = await account (), page = await visit ("/account", { user });
    await see (page, "Your details");
    await end (user);
    await until (async () => (await page.request.get ("/v1/me")).status () === 401, "the token ends");
    // A read in the background may lead to the login page first, which has no such link.
    const loggedOut = page.waitForURL ("**/login?back=*");
    await Promise.any ([reread (page), loggedOut]);
    await loggedOut;
  }
});

task ("N3: a role that is taken away leaves the menu", async () => {
  const user = await account ("operator"), page = await visit ("/account", { user });
  const link = page.getByRole ("link", { name: "Administration" });
  await api ("PUT", `/v1/users/${user.login}/roles`, { roles: ["customer"] });
  await until (async () => (await page.request.get ("/v1/users")).status () === 403, "the role ends");
  await page.goto ("/admin/businesses");
  await see (page, "My bookings");
  await link.waitFor ({ state: "detached" });
});

task ("N10: after logging out, Back does not reopen a booking's link, but the mail does", async () => {
  const { room } = await hotel (), key = guestKey ();
  const { id } = await api ("POST", "/v1/reservations", { ...stay (room), contact: { name: "Ann", email: newAddress () } }, key);
  const link = `/bookings/${id}#key=${key}`, page = await visit (link, { user: await account () });
  await see (page, "Your booking is confirmed");
  await press (page, "Log out");
  await page.waitForURL ("/");
  await page.goBack ();
  await see (page, "We cannot show this page");
  assert.doesNotMatch (page.url (), /key=/);
  await checkPage (page, "accounts-logged-out");
  await follow (page, "My bookings");
  await see (page, "contact the business");
  await checkPage (page, "accounts-lost-link");
  await page.goto (link);
  await see (page, "Your booking is confirmed");
});

task ("N3: a staff invitation explains itself and brings its address", () => withMail (async mailTo => {
  const email = `desk+${newAddress ()}`, owner = await (await hotel ()).settings ("/staff");
  await enter (owner, { "E-mail or login": email });
  await press (owner, "Send the invitation");
  const page = await visit ((await mailTo (email, "Join the team")).links[0], { viewport: phone });
  await see (page, "unless it has expired or been withdrawn");
  await enter (page, { Name: "Mia Rossi", Password: password });
  await checkPage (page, "accounts-invited");
  await press (page, "Create my account");
  await see (page, "Join the staff");
  assert.match (await byEmail (email), /^mia/);
  await checkPage (page, "accounts-join");
  await press (page, "Accept the invitation");
  await page.waitForURL ("**/staff/**");
}));

task ("N3: a club adds a member by address, and sees their name", () => withMail (async mailTo => {
  const { id, user } = await hotel (), email = newAddress (), owner = await visit (`/staff/${id}/members`, { user });
  const members = async () => (await api ("GET", `/v1/providers/${id}/groups`)).customers.map (one => one.groups);
  await press (owner, "Add members");
  await enter (owner, { "E-mail addresses or logins": email, "Last day of membership": day (30) });
  await press (owner, "Save");
  await owner.getByRole ("rowheader", { name: `${email} Invited` }).waitFor ();
  await checkPage (owner, "accounts-members");
  assert.deepEqual (await members (), []);
  const [link] = (await mailTo (email, "Your membership")).links, [, code, group_invitation] = link.split ("#")[1].split ("/");
  const stranger = await account ();
  const accept = async more => (await post (`/v1/providers/${id}/invitations/accept`, { login: stranger.login, ...more }, stranger.token)).reason;
  assert.equal (await accept ({ code: "a guess", group_invitation }), "NO_INVITATION");
  assert.equal (await accept ({ code }), "NO_INVITATION", "it does not lead to the staff");
  const page = await visit (link, { viewport: phone });
  await finishRegistering (page, "Mia Rossi");
  await press (page, "Accept the invitation");
  await see (page, "You are now a member.");
  assert.deepEqual (await members (), [[{ group: "Members", last_day: day (30) }]]);
  assert.equal (await accept ({ code, group_invitation }), "NO_INVITATION");
  await owner.reload ();
  await owner.getByRole ("rowheader", { name: "Mia Rossi" }).waitFor ();
}));

task ("N3: a booking's link puts it into an account, until its address is corrected", async () => {
  const { room } = await hotel (), user = await account (), key = guestKey (), path = `/v1/principals/${user.id}/bookings`;
  const book = () => api ("POST", "/v1/reservations", { ...stay (room), contact: { name: "Ann", email: newAddress () } }, key);
  const { id } = await book (), second = await book (), { token, customer } = await ask ("reserve.GuestKey", { reservation: id });
  for (const wrong of [guestKey (), token, user.token])
    assert.equal ((await post (path, { booking: second.id, key: wrong }, user.token)).reason, "NO_RESERVATION");
  await api ("POST", path, { booking: id, customer }, user.token);
  assert.deepEqual ((await api ("GET", path, undefined, user.token)).bookings, []);
  const page = await visit (`/bookings/${id}#key=${token}`, { viewport: phone });
  await follow (page, "Add to my account");
  await logIn (page, user.login);
  await see (page, "Remove from my account");
  await checkPage (page, "accounts-saved");
  const laptop = await visit ("/bookings", { user });
  await laptop.getByRole ("link", { name: /^Seaview/ }).click ();
  await see (laptop, "Your booking is confirmed");
  const shared = await visit ("/login?back=/bookings");
  await logIn (shared, user.login);
  await shared.getByRole ("link", { name: /^Seaview/ }).click ();
  await see (shared, "Remove from my account");
  assert.doesNotMatch (await shared.evaluate (() => JSON.stringify ([location.href, sessionStorage, localStorage, [...document.links].map (String)])), /key[=:]/);
  const tab = await shared.context ().newPage ();
  await tab.goto (shared.url ());
  await see (tab, "Remove from my account");
  await press (shared, "Log out");
  await shared.waitForURL ("/");
  await shared.goBack ();
  await see (shared, "We cannot show this page");
  await see (tab, "We cannot show this page");
  assert.deepEqual ((await api ("GET", "/v1/me/data", undefined, user.token)).rows[0].account.saved_bookings, [id]);
  await ask ("reserve.Update", { reservation: id, contact: { email: newAddress () } });
  await laptop.goto ("/bookings");
  await see (laptop, "You have no upcoming bookings.");
  await see (laptop, "Booked without an account?");
  assert.equal ((await post (path, { booking: id, key: token }, user.token)).reason, "NO_RESERVATION");
});

task ("N3: an order's link puts it into an account", async () => {
  const { id: provider } = await api ("POST", "/v1/providers", { kind: "restaurant", name: "Olive Tree", menu: { guest_orders: 5 } });
  const soup = await api ("POST", "/v1/offers", { provider, kind: "dish", name: "Soup", price_minor: 700, currency: "GBP", bucket_kind: "pool", capacity: 9 });
  const key = guestKey (), user = await account (), contact = { name: "Ann", email: newAddress (), telephone: "01632 960001" };
  const { id } = await api ("POST", "/v1/orders", { provider, lines: [{ offer: soup.id, quantity: 1 }], contact }, key);
  const page = await visit (`/orders/${id}#key=${key}`, { user });
  await press (page, "Add to my account");
  await see (page, "Remove from my account");
  const laptop = await visit ("/bookings?show=orders", { user });
  await follow (laptop, "Olive Tree");
  await press (laptop, "Remove from my account");
  await see (laptop, "Add to my account");
});

task ("N3: an invitation for somebody else leads to their account", () => withMail (async mailTo => {
  const own = newAddress (), email = newAddress (), user = { login: await withLoginAddress (own) }, { id } = await hotel ();
  await api ("POST", `/v1/providers/${id}/invitations`, { email, role: "staff" });
  const page = await visit (`/staff/${id}`, { user });
  await see (page, `add ${own} to the staff`);
  await page.goto ((await mailTo (email, "Join the team")).links[0]);
  await see (page, `Accept as ${own} instead`);
  await checkPage (page, "accounts-other-invited");
  await api ("POST", `/v1/providers/${id}/invitations/withdraw`, { email });
  await press (page, `Log out and continue as ${email}`);
  await see (page, "unless it has expired or been withdrawn");
  await finishRegistering (page, "Nina");
  await press (page, "Accept the invitation");
  await see (page, "This invitation was withdrawn");
}));

task ("N3: new contact details reach the bookings and the business that had the old ones", () => withMail (async mailTo => {
  const old = newAddress (), email = newAddress (), login = await withLoginAddress (old), { room } = await hotel ();
  const { user: owner, access_token: token } = await post ("/v1/login", { login, password });
  const inn = await hotel ({ owner, email: old }), contact = { name: "Ann", email: old, telephone: "111" };
  await api ("PUT", `/v1/users/${login}/profile`, { profile: contact }, token);
  const friend = { name: "Tom", email: newAddress (), telephone: "999" };
  const made = await Promise.all ([contact, friend].map (one => api ("POST", "/v1/reservations", { ...stay (room), contact: one }, token)));
  const page = await visit ("/account", { user: { login } });
  await enter (page, { "E-mail": email, Telephone: "222" });
  await press (page, "Save my details");
  await see (page, "Use your new details here too?");
  await page.goto ((await mailTo (email, "Confirm")).links[0]);
  await enter (page, { Password: password });
  await press (page, "Confirm my address");
  await see (page, "address of your business");
  await checkPage (page, "accounts-new-details");
  await press (page, "Use the new details");
  await see (page, "Your details are saved.");
  const stored = await Promise.all (made.map (async ({ id }) => (await api ("GET", `/v1/reservations/${id}`)).contact));
  assert.deepEqual (stored, [{ name: "Ann", email, telephone: "222" }, friend]);
  assert.equal ((await api ("GET", `/v1/providers/${inn.id}`)).email, email);
}));

/** From the login page. Returns the tab that the mail opens. */
async function registerInNewTab (page, mailTo) {
  const email = newAddress ();
  await follow (page, "Create an account");
  await enter (page, { "E-mail": email });
  await press (page, "Send me a link");
  await see (page, "To continue, open the link");
  const [link] = (await mailTo (email, "Create your account")).links, tab = await page.context ().newPage ();
  assert.doesNotMatch (decodeURIComponent (link), /key=/);
  await tab.goto (link);
  await finishRegistering (tab, "Ann Daly");
  return tab;
}

task ("N3: a guest corrects a booking's contact, and registers to keep the booking", () => withMail (async mailTo => {
  const { room } = await hotel (), email = newAddress ();
  const { id } = await api ("POST", "/v1/reservations", { ...stay (room), contact: { name: "Ann", email: newAddress () } }, guestKey ());
  const page = await visit (`/bookings/${id}#key=${(await ask ("reserve.GuestKey", { reservation: id })).token}`);
  await press (page, "Edit contact details");
  await enter (page, { "E-mail": email, Telephone: "01632 960003" });
  await checkPage (page, "accounts-edit-contact");
  await press (page, "Save");
  await press (page, "Change the address");
  await see (page, "Open the link in your confirmation");
  const next = await visit ((await mailTo (email, "")).links.find (link => link.includes (id)));
  await see (next, "01632 960003");
  await follow (next, "Add to my account");
  await see (await registerInNewTab (next, mailTo), "Remove from my account");
}));

task ("N3: a checkout survives logging in and registering, but not leaving or logging out", () => withMail (async mailTo => {
  const inn = await business ("hotel", "Gull House"), user = await account ();
  await offer (inn, "Double");
  const typed = page => Promise.all (["Telephone", "Requests (optional)"].map (label => page.getByLabel (label).inputValue ()));
  const start = async () => {
    const page = await checkOut (inn, "Double");
    await enter (page, { "Requests (optional)": "A cot" });
    await follow (page, "Log in if you have one");
    await see (page, "New here?");
    return page;
  };
  const page = await start ();
  await logIn (page, user.login);
  assert.deepEqual (await typed (page), ["01632 960002", "A cot"]);
  const tab = await registerInNewTab (await start (), mailTo);
  assert.deepEqual (await typed (tab), ["01632 960002", "A cot"]);
  const kept = one => one.evaluate (() => JSON.stringify ([sessionStorage, localStorage]).includes ("A cot"));
  await tab.setViewportSize ({ width: 1280, height: 800 });
  await press (tab, "Log out");
  await tab.waitForURL ("/");
  for (const one of tab.context ().pages ()) await until (async () => !await kept (one).catch (() => true), "every tab forgets the visitor");
  const left = await start ();
  await left.locator ("header a[href='/']").first ().click ();
  await left.getByRole ("search").waitFor ();
  assert.equal (await kept (left), false);
}));

task ("N5: on a new installation, an application is approved with one click", async () => {
  const name = unique ("Copper Pot "), page = await visit ("/", { viewport: phone });
  await follow (page, "List your business");
  await follow (page, "Create an account");
  await register (page, "Bo Chen", newAddress ());
  await enter (page, { "Name of the business": name, "Note for the operator": "Six rooms by the quay" });
  await press (page, "Ask for approval");
  await see (page, "Waiting for approval");
  await page.goto ("/business");
  await see (page, "Waiting for approval");
  const operator = await visit ("/admin/businesses", { user: await account ("operator") });
  await see (operator, "Bo Chen");
  await see (operator, "Administration (1)");
  await checkPage (operator, "accounts-applications");
  await press (operator, `Approve ${name}`);
  await press (page, "Create my business");
  await page.waitForURL ("**/setup/*");
});

task ("N5: an applicant gets each decision by mail", () => withMail (async mailTo => {
  const email = newAddress (), user = await withAddress (email, { confirmed: false });
  const decide = body => api ("POST", `/v1/signup/applications/${user.id}/decision`, body);
  await api ("POST", "/v1/signup/applications", { kind: "hotel", name: "Copper Pot" }, user.token);
  assert.equal ((await decide ({ decision: "decline", answer: "Which town? ".padEnd (1000, "x") })).application.state, "declined");
  assert.match ((await mailTo (email, "Your application")).text, /Copper Pot.*declined.*Which town/s);
  await decide ({ decision: "approve" });
  await see (await visit ((await mailTo (email, "Set up your business")).links[0], { user }), "Create my business");
}));

task ("a user sees their other sessions, and ends them", async () => {
  const user = await account ();
  for (let i = 0; i < 2; i++) await post ("/v1/login", { login: user.login, password });
  const page = await visit ("/login?back=/account", { viewport: phone });
  await logIn (page, user.login);
  await see (page, "End all other sessions");
  await checkPage (page, "accounts-sessions");
  await press (page, "End all other sessions");
  await see (page, "You are not logged in anywhere else.");
  await until (async () => (await call ("GET", "/v1/me", { token: user.token })).code === 401, "the token ends");
  assert.equal ((await page.request.get ("/v1/me")).status (), 200);
});

// Every method, called by everybody. What is expected was written by hand: nobody n, a customer c, another customer d, a rival who has a hotel
// of his own r, a member of the desk m, an operator o, an administrator a. Who is not in `may` is refused, and learns nothing.
import assert from "node:assert/strict";
import { execFile } from "node:child_process";
import { randomBytes } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { jsonCall } from "../tools/coprocess.mjs";
import { png } from "../gateway/pictures.mjs";
import { newFactor } from "../gateway/totp.mjs";

const { BIN: bin, ROOT: root, MAITRE_TOKEN: admin } = process.env;
const everybody = "ncdrmoa", users = "cdrmoa", password = "open sesame", identity = { issuer: "https://id.example.com", subject: "1" };

/** What a refusal for want of a right says; a thing that one may not see is not there. */
const denials = ["NO_TOKEN", "ADMIN_ONLY", "OPERATORS_ONLY", "NOT_ALLOWED", "NOT_STAFF", "NOT_YOURS", "NOT_FOR_OTHERS", "NEEDS_APPROVAL",
  "WRONG_ROLE", "NO_RESERVATION", "NO_ORDER", "NO_CONVERSATION", "NO_TASK", "NO_HOOK", "NO_LINK", "NO_CALENDAR", "NO_BOOKING", "NO_PAYMENT",
  "NO_INVOICE", "NO_SERIES", "NOT_APPROVED"];

const commandCall = (token, method, request) => new Promise (resolve => {
  const words = ["call", method, JSON.stringify (request), "--json", "--timeout", "30000"];
  execFile (`${bin}/maitre`, words, { env: { ...process.env, MAITRE_TOKEN: token }, maxBuffer: 1 << 24 }, (_, out, errors) =>
    resolve (out ? JSON.parse (out) : { error: { reason: errors } }));
});
/** The answer, or the reason of the refusal. */
const call = async (token, method, request = {}, send = jsonCall) => {
  const answer = await send (token, method, request);
  return answer.error ? { reason: answer.error.reason ?? answer.error.status, message: answer.error.message } : { answer };
};
const good = async (token, method, request) => {
  const { answer, reason, message } = await call (token, method, request);
  assert.ok (answer, `${method} ${JSON.stringify (request)}: ${reason} ${message}`);
  return answer;
};
const random = bytes => randomBytes (bytes).toString ("hex");
/** An id with the placement hash of another. */
const beside = id => Date.now ().toString (16).padStart (12, "0") + id.slice (12, 20) + random (6);

let serial = 0;
const newcomer = async () => {
  const login = `walk${process.pid}x${serial++}`;
  return { login, id: (await good (admin, "auth.Register", { login, password })).user };
};
const session = login => good ("", "auth.Login", { login, password });

const tokens = { n: "" }, logins = {}, ids = {};
let hotel, room, suite, soup, hook;
let nightly, court;

async function open () {
  const roles = { c: 1, d: 1, r: 3, m: 1, o: 8, a: 16 };
  for (const [who, set] of Object.entries (roles)) {
    const { login, id } = await newcomer ();
    await good (admin, "auth.SetRole", { login, roles: set });
    [tokens[who], logins[who], ids[who]] = [(await session (login)).access_token, login, id];
  }
  const { providers } = await good (admin, "catalog.List", { what: "providers", page_size: 1000 });
  hotel = beside (providers.find (provider => provider.group === "walk").provider);
  await good (admin, "catalog.PutProvider", { provider: hotel, kind: "hotel", name: "Walk", group: "walk" });
  const sell = async more => {
    const offer = { offer: beside (hotel), provider: hotel, kind: "room", name: "Room", price_minor: 100, currency: "GBP", first_bucket: 0, last_bucket: 9,
      capacity: 100000, ...more };
    await good (admin, "catalog.PutOffer", offer);
    return offer.offer;
  };
  [room, suite, soup] = [await sell (), await sell ({ policy: { approval: true } }), await sell ({ kind: "dish", bucket_kind: "pool", last_bucket: 0 })];
  nightly = await sell ({ bucket_kind: "night", first_bucket: 40000, last_bucket: 40100 });
  court = await sell ({ kind: "sport", bucket_kind: "hour", first_bucket: 40000 * 24, last_bucket: 40100 * 24 });
  await good (admin, "catalog.AddMembers", { provider: hotel, members: [{ login: logins.m, role: "staff" }] });
  hook = beside (hotel);
  await good (admin, "hook.Put", { hook, provider: hotel, url: "https://example.com/" });
}

const items = (offer = room) => [{ offer, first: 1 }];
const book = more => ({ reservation: beside (hotel), mode: "book", items: items (), ...more });
const booked = async (mode = "book") => (await good (tokens.c, "reserve.Create", book ({ mode }))).reservation;
const weekly = more => ({ series: beside (hotel), item: { offer: court, first: 40000 * 24 }, last_day: 40007, ...more });
const bookedWeekly = () => good (tokens.c, "series.Create", weekly ());
const seriesEnd = async () => ({ reservation: (await bookedWeekly ()).dates[0].reservation, cancel: true });
const closure = () => ({ provider: hotel, offers: [court], starts_ms: 40050 * 86400000, ends_ms: 40051 * 86400000 });
/** A new offer with two named rooms, and a booking of c's in it. */
const named = async () => {
  const offer = beside (hotel), unit = `r${serial++}`, spare = `r${serial++}`;
  await good (admin, "catalog.PutOffer", { offer, provider: hotel, kind: "room", name: "Named", price_minor: 100, currency: "GBP", first_bucket: 0,
    last_bucket: 9, capacity: 2 });
  await good (admin, "units.Add", { offer, units: [{ name: unit }, { name: spare }] });
  return { offer, unit, reservation: (await good (tokens.c, "reserve.Create", book ({ items: items (offer) }))).reservation };
};
/** The same, made once for all callers of a method. */
const shared = ask => {
  let made;
  return async who => ask (await (made ??= named ()), everybody.indexOf (who) + 2);
};
const calendarKey = random (16), portal = () => ({ calendar: beside (hotel), provider: hotel, name: "Portal", offer: nightly,
  url: `https://portal.example/${serial++}`, key: calendarKey });
const connected = async () => ({ calendar: (await good (admin, "calendar.Add", portal ())).calendar.calendar });
const meal = more => ({ order: beside (hotel), provider: hotel, lines: [{ offer: soup, quantity: 1 }], ...more });
const ordered = async () => (await good (tokens.c, "order.Place", meal ())).order;
/** A group that c has started. */
const talk = async (...others) => (await good (tokens.c, "message.Start", { conversation: random (16).replace (/^./, "0"), people: (others.length ? others : ["d"]).map (who => ({ login: logins[who] })), login: logins.c })).conversation;
/** A task that the worker has given up; several at once save in turn. */
let saving = Promise.resolve ();
const given_up = () => {
  const task = beside (hotel);
  saving = saving.then (async () => {
    const { version } = await good (admin, "work.Open", { about: hotel });
    await good (admin, "work.Save", { about: hotel, version, tasks: [{ task, kind: "mail", provider: hotel, about: task, due_ms: 1, attempts: 1, dead: true }] });
  });
  return saving.then (() => task);
};
/** A payment by card, which nobody outside sees to. */
const paid = async () => (await good (tokens.c, "pay.Create", bill (await booked ()))).payment;
const bill = (about, more) => ({ payment: beside (hotel), about, way: "card", ...more });
const picture = png (4, 3), chunk = photo => ({ photo, offset: 0, data: `hex:${picture.toString ("hex")}` });
const begun = async subject => (await good (admin, "photo.Create", { subject, size: picture.length })).upload;
const uploaded = async subject => (await good (admin, "photo.Write", chunk (await begun (subject)))).upload;
/** An invoice for a booking of c's. */
const invoiced = async () =>
  ({ provider: hotel, number: (await good (admin, "invoice.Create", { about: await booked (), buyer_name: "Walk" })).number });
const month = () => ({ provider: hotel, first_day: 22000, last_day: 22030 });
const fresh = more => async () => ({ login: (await newcomer ()).login, ...more });
const rows = name => answer => answer[name].length > 0;

/** may: who; ask: a request that is new for each; fine: refusals that are none for want of a right; sees: without it an answer is none.
 * @type {[string, string, (who: string) => any, { fine?: string[], sees?: (answer: any) => boolean }?][]} */
const walk = [
  ["auth.Register", everybody, () => ({ login: `walk${process.pid}y${serial++}`, password })],
  ["auth.Login", everybody, fresh ({ password })],
  ["auth.Refresh", everybody, async () => {
    const { login } = await newcomer (), { session: id, sequence, refresh_token } = await session (login);
    return { login, session: id, sequence, refresh_token };
  }],
  ["auth.ChangePassword", everybody, fresh ({ old_password: password, new_password: "another horse" })],
  ["auth.Revoke", "coa", () => ({ login: logins.c, session: random (16) })],
  ["auth.SetRole", "a", fresh ({ roles: 1 })],
  ["auth.Lock", "a", fresh ()],
  ["auth.ResetPassword", "a", fresh ({ password: "another horse" })],
  ["auth.DeleteUser", "a", fresh ()],
  ["auth.GetUser", "coa", () => ({ user: ids.c })],
  ["auth.FindUser", "oa", () => ({ login: logins.c })],
  ["auth.ListUsers", "oa", () => ({ text: logins.c })],
  ["auth.WebKeys", everybody, () => ({})],
  ["auth.AllowReset", "a", fresh ({ code: "0123456789abcdef0123" })],
  ["auth.RedeemReset", everybody, async () => {
    const { login } = await newcomer (), code = random (16);
    await good (admin, "auth.AllowReset", { login, code });
    return { login, old_password: code, new_password: "another horse" };
  }],
  ["auth.ForgotPassword", everybody, fresh ()],
  ["auth.IssueReset", "oa", () => ({ user: ids.c, code: random (16) }), { fine: ["NO_RESET_REQUEST"] }],
  ["auth.ListSessions", "coa", () => ({ login: logins.c })],
  ["auth.GetProfile", "coa", () => ({ login: logins.c })],
  ["auth.GetContact", "coa", () => ({ user: ids.c })],
  ["auth.SetProfile", "ca", () => ({ login: logins.c, profile: { name: "Walk" } })],
  ["auth.Export", users, () => ({})],
  ["auth.Export", "ca", () => ({ person: ids.c })],
  ["auth.Erase", "a", () => ({ about: hotel, person: random (16) })],
  ["auth.Erase", "da", () => ({ about: hotel, person: ids.d })],
  ["auth.CheckPassword", everybody, () => ({ login: "ann", password: "walnut ferry lantern" })],
  ["auth.EnableFactor", everybody, async () => ({ login: (await newcomer ()).login, password, ...newFactor () })],
  ["auth.DisableFactor", everybody, () => ({ login: logins.d, password }), { fine: ["WRONG_STATE"] }],
  ["auth.ResetFactor", "a", () => ({ login: logins.d }), { fine: ["WRONG_STATE"] }],
  ["auth.RequestConfirmation", "da", () => ({ login: logins.d }), { fine: ["BAD_EMAIL"] }],
  ["auth.IssueConfirmation", "oa", () => ({ user: ids.d, code: random (16) }), { fine: ["WRONG_STATE"] }],
  ["auth.ConfirmEmail", "d", () => ({ login: logins.d, code: random (16) }), { fine: ["BAD_CODE"] }],
  ["auth.LoginByEmail", everybody, () => ({ email: logins.d, password })],
  ["auth.ForgotByEmail", everybody, () => ({ email: "walk@example.com" })],
  ["auth.StartRegistration", everybody, () => ({ email: "walk@example.com" })],
  ["auth.ChangeEmail", everybody, () => ({ login: logins.d, password, address: { email: "walk@example.com", proof: "-" } }), { fine: ["BAD_CODE"] }],
  ["auth.ProveEmail", "oa", () => ({ email: "walk@example.com" })],
  ["auth.QueueMail", "", () => ({ about: ids.d })],
  ["auth.ClaimAliases", "da", () => ({ user: ids.d })],
  ["auth.GetOptions", everybody, () => ({})],
  ["auth.LoginByIdentity", "", () => ({ identity })],
  ["auth.LinkIdentity", "", () => ({ login: logins.d, password, identity })],
  ["auth.UnlinkIdentity", everybody, () => ({ login: logins.d, password })],
  ["auth.RegisterIdentity", "", () => ({ login: "walker", identity, profile: {} })],
  ["auth.OpenSession", "", () => ({ login: logins.d, identity })],
  ["auth.FindAlias", "", () => ({ alias: `hex:${random (32)}` })],
  ["auth.PutAlias", "", () => ({ user: ids.d, kind: "email" })],
  ["auth.BarLink", "", () => ({ user: ids.d, link: `hex:${random (24)}` })],
  ["auth.GetAliases", "", () => ({ user: ids.d })],
  ["auth.SaveBooking", "d", () => ({ user: ids.d, booking: hotel })],
  ["auth.ListSavedBookings", "d", () => ({ user: ids.d })],
  ["auth.CloseAccount", "d", () => ({ login: logins.d, password, check_only: true })],
  ["privacy.Export", "coa", async () => ({ about: await booked () })],
  ["privacy.Erase", "coa", async () => ({ about: await booked ("hold") }), { fine: ["NOT_ENDED"] }],
  ["privacy.Record", "moa", () => ({ about: hotel, rows: 3 })],
  ["privacy.Log", "oa", () => ({ provider: hotel }), { sees: rows ("entries") }],
  ["auth.WhoAmI", everybody, () => ({})],
  ["auth.CreateApiKey", "a", () => ({ key: random (16), name: "walk", roles: 0 })],
  ["auth.RevokeApiKey", "a", () => ({ key: random (16) })],
  ["auth.ListApiKeys", "oa", () => ({})],
  ["auth.EndTokens", "a", () => ({ id: random (16), at_ms: 1, ends: true })],
  ["auth.ListEndedTokens", "a", () => ({})],

  ["catalog.PutProvider", "roa", () => ({ provider: beside (hotel), kind: "band", name: "New", group: "walk" })],
  ["catalog.PutProvider", "oa", async () => ({ provider: hotel, kind: "hotel", name: "Walk", group: "walk",
    version: (await good ("", "catalog.Get", { id: hotel })).provider.version }), { fine: ["STALE_VERSION"] }], // by who came a moment earlier
  ["catalog.PutOffer", "oa", () => ({ offer: beside (hotel), provider: hotel, kind: "room", name: "More", price_minor: 1, currency: "GBP", first_bucket: 0,
    last_bucket: 1, capacity: 1 })],
  ["catalog.OpenProvider", "roa", () => ({ provider: beside (hotel), kind: "band", name: "New", group: "walk" })],
  ["catalog.ClaimOpening", "", () => ({ user: ids.c, provider: beside (hotel) })],
  ["catalog.GetSignup", everybody, () => ({})],
  ["catalog.SetSignup", "oa", () => ({ policy: "approval" })],
  ["catalog.Apply", "cdrm", () => ({ kind: "band", name: "New" })],
  ["catalog.ListApplications", "oa", () => ({})],
  ["catalog.DecideApplication", "oa", () => ({ user: ids.c, decision: "approve" })],
  ["catalog.OpenProvider", "croa", () => ({ provider: beside (hotel), kind: "band", name: "New", group: "walk" })],
  ["catalog.DecideApplication", "coa", () => ({ user: ids.c, decision: "delete" }), { fine: ["NO_APPLICATION"] }],
  ["catalog.SetSignup", "oa", () => ({ policy: "closed" })],
  ["catalog.PatchProvider", "oa", () => ({ provider: hotel, address: "1 Harbour Road" })],
  ["catalog.SetHours", "oa", () => ({ provider: hotel, first_day: 40000, usual: true })],
  ["catalog.PatchOffer", "oa", () => ({ offer: room, description: "With a view" })],
  ["catalog.CopyToAll", "oa", () => ({ offer: room, extras: true })],
  ["catalog.SetOfferState", "moa", () => ({ offer: room, state: "open" })],
  ["catalog.AdjustCapacity", "moa", () => ({ offer: room, capacity: 100000 })],
  ["catalog.SetDays", "moa", () => ({ offer: nightly, first_day: 40000, closed: true })],
  ["catalog.SetDays", "oa", () => ({ offer: nightly, first_day: 40001, price_minor: 200 })],
  ["catalog.GetDays", everybody, () => ({ offer: nightly, first_day: 40000 })],
  ["catalog.Get", everybody, () => ({ id: room })],
  ["catalog.List", everybody, () => ({})],
  ["catalog.AddMembers", "oa", async () => ({ provider: hotel, members: [{ member: random (16), role: "courier" }] })],
  ["catalog.RemoveMember", "oa", async () => {
    const member = random (16);
    await good (admin, "catalog.AddMembers", { provider: hotel, members: [{ member, role: "courier" }] });
    return { provider: hotel, member };
  }],
  ["catalog.ListMembers", "moa", () => ({ provider: hotel })],
  ["catalog.RequireFactor", "oa", () => ({ provider: hotel, required: false })],
  ["catalog.InviteMember", "oa", who => ({ provider: hotel, email: `${who}@example.com`, role: "staff" })],
  ["catalog.WithdrawInvitation", "oa", who => ({ provider: hotel, email: `${who}@example.com` })],
  ["catalog.IssueInvitation", "oa", () => ({ provider: hotel, invitation: hotel, code: random (16) }), { fine: ["NO_INVITATION"] }],
  ["catalog.AcceptInvitation", "d", () => ({ provider: hotel, login: logins.d, code: random (16) }), { fine: ["NO_INVITATION"] }],
  ["catalog.SetLegal", "oa", () => ({ provider: hotel, imprint: "Walk Ltd" })],
  ["catalog.GetLegal", everybody, () => ({ provider: hotel })],
  ["catalog.ListMissingMembers", "oa", () => ({ provider: hotel })],
  ["catalog.ChangeTax", "oa", () => ({ offer: nightly, first_day: 60000, tax_rate: 500 })],
  ["catalog.ArchiveOffer", "oa", () => ({ offer: suite })],
  ["catalog.RestoreOffer", "oa", () => ({ offer: suite })],
  ["catalog.SetShortName", "oa", () => ({ provider: hotel, short_name: "walk", name_fence: 0 })],
  ["catalog.FindShortName", everybody, () => ({ short_name: "walk" })],
  ["catalog.ListShortNames", everybody, () => ({ provider: hotel })],
  ["catalog.PrepareShortName", "oa", () => ({ provider: hotel, short_name: "walk", release: false })],
  ["catalog.ClaimShortName", "", () => ({ provider: hotel, short_name: "walk", state: { fence: 0 } })],
  ["catalog.ReleaseShortName", "oa", () => ({ provider: hotel, short_name: "walk", name_fence: 2 ** 52 }), { fine: ["NO_SHORT_NAME"] }],
  ["photo.Create", "oa", () => ({ subject: hotel, size: picture.length })],
  ["photo.Write", "oa", async () => chunk (await begun (hotel))],
  ["photo.Update", "oa", async () => ({ photo: await uploaded (hotel), caption: "Walk" })],
  ["photo.Read", everybody, async () => ({ photo: await uploaded (room), offset: 0 })],
  ["photo.Delete", "oa", async () => ({ photo: await begun (hotel) })],
  ["avail.Check", everybody, () => ({ queries: items () })],
  ["avail.Search", everybody, () => ({ from: 22000 })],
  ["avail.FindTable", everybody, () => ({ provider: hotel, people: 2, day: 22000 })],
  ["avail.ListFree", everybody, () => ({ offer: room })],
  ["avail.FindCommon", everybody, () => ({ offers: [room] })],
  ["avail.Sessions", everybody, () => ({ offer: court, day: 40000 })],
  ["avail.Grid", everybody, () => ({ offer: court, day: 40000 })],
  ["avail.Grid", "cmoa", async () => ({ offer: court, day: 40000, reservation: (await seriesEnd ()).reservation })],
  ["catalog.PreviewClose", "moa", closure],
  ["catalog.Close", "moa", closure],
  ["catalog.Conflicts", "moa", () => ({ provider: hotel })],
  ["catalog.ListChanges", "oa", () => ({ provider: hotel })],
  ["catalog.UndoChanges", "oa", () => ({ provider: hotel, actor: ids.m, starts_ms: 1, ends_ms: 2 })],
  ["catalog.Suspend", "oa", () => ({ provider: hotel, resume: true })],
  ["catalog.ExportProvider", "oa", () => ({ provider: hotel })],
  ["catalog.DeleteProvider", "oa", () => ({ provider: hotel }), { fine: ["IN_USE"] }],
  ["groups.Add", "moa", () => ({ provider: hotel, group: "Members", logins: [logins.c] })],
  ["groups.List", users, () => ({ provider: hotel })],
  ["groups.List", "cmoa", () => ({ provider: hotel }), { sees: rows ("customers") }],
  ["groups.Invite", "moa", () => ({ provider: hotel, group: "Members", email: "walk@example.com" })],
  ["groups.Remove", "moa", () => ({ provider: hotel, group: "Members", customer: ids.c }), { fine: ["NO_MEMBER"] }],
  ["series.Quote", users, () => weekly ()],
  ["series.Quote", "moa", who => weekly ({ customer: ids[who === "c" ? "d" : "c"] }), { sees: ({ total_minor }) => total_minor > 0 }],
  ["series.Create", users, () => weekly ()],
  ["series.Create", "moa", who => weekly ({ customer: ids[who === "c" ? "d" : "c"] })],
  ["series.Get", "cmoa", async () => ({ series: (await bookedWeekly ()).series })],
  ["series.QuoteChange", "cmoa", seriesEnd],
  ["series.Change", "cmoa", seriesEnd],

  ["reserve.Create", users, () => book ()],
  ["reserve.Create", "moa", who => book ({ customer: ids[who === "c" ? "d" : "c"] })],
  ["reserve.Create", "moa", () => book ({ items: items (suite) })],
  ["reserve.Confirm", "cmoa", async () => ({ reservation: await booked ("hold") })],
  ["reserve.Prolong", "cmoa", async () => ({ reservation: await booked ("hold") })],
  ["reserve.Update", "cmoa", async () => ({ reservation: await booked (), contact: { name: "Walk" } })],
  ["reserve.Release", "cmoa", async () => ({ reservation: await booked ("hold") })],
  ["reserve.Cancel", "cmoa", async () => ({ reservation: await booked () })],
  ["reserve.Move", "cmoa", async () => ({ reservation: await booked (), items: [{ offer: room, first: 2 }] })],
  ["reserve.Quote", everybody, () => book ()],
  ["reserve.Quote", "moa", who => book ({ customer: ids[who === "c" ? "d" : "c"] })],
  ["reserve.QuoteMove", "cmoa", async () => ({ reservation: await booked (), items: [{ offer: room, first: 2 }] })],
  ["reserve.QuoteCancel", "cmoa", async () => ({ reservation: await booked () })],
  ["reserve.Decide", "moa", async () => ({ reservation: await booked ("request"), decision: "approve" })],
  ["reserve.CheckIn", "moa", async () => ({ reservation: await booked () })],
  ["reserve.CheckOut", "moa", async () => {
    const reservation = await booked ();
    await good (admin, "reserve.CheckIn", { reservation });
    return { reservation };
  }],
  ["reserve.NoShow", "moa", async () => ({ reservation: await booked () })],
  ["reserve.Undo", "moa", async () => {
    const reservation = await booked ();
    await good (admin, "reserve.NoShow", { reservation });
    return { reservation };
  }],
  ["reserve.Reinstate", "moa", async () => {
    const reservation = await booked ();
    await good (admin, "reserve.Cancel", { reservation });
    return { reservation };
  }],
  ["units.Add", "oa", shared (({ offer }) => ({ offer, units: [{ name: `r${serial++}` }] }))],
  ["units.Update", "oa", shared (({ unit }) => ({ provider: hotel, unit, area: "Attic" }))],
  ["units.Remove", "oa", () => ({ provider: hotel, unit: "none" }), { fine: ["NO_UNIT"] }],
  ["units.List", "moa", () => ({ provider: hotel })],
  ["units.Plan", "moa", () => ({ provider: hotel })],
  ["units.Clean", "moa", shared (({ unit }) => ({ provider: hotel, units: [unit] }))],
  ["units.Block", "moa", shared (({ offer, unit }, first) => ({ offer, unit, first, reason: "Painting" }))],
  ["units.Unblock", "moa", shared (({ offer, unit }) => ({ offer, unit, bucket: 5 })), { fine: ["NO_BLOCK"] }],
  ["calendar.Add", "oa", portal],
  ["calendar.Add", "moa", () => ({ calendar: beside (hotel), provider: hotel, name: "Mine" })],
  ["calendar.Update", "oa", connected],
  ["calendar.Remove", "oa", connected],
  ["calendar.Get", "moa", connected],
  ["calendar.Get", "oa", connected, { sees: ({ calendar }) => Boolean (calendar.key ?? calendar.url) }],
  ["calendar.List", "moa", () => ({ provider: hotel })],
  ["calendar.List", "oa", () => ({})],
  ["calendar.Fetch", "moa", connected],
  ["calendar.Sync", "oa", async () => ({ ...await connected (), revision: 1 })],
  ["calendar.Conflicts", "moa", () => ({ provider: hotel })],
  ["calendar.Dismiss", "moa", async () => ({ ...await connected (), number: 1 }), { fine: ["NO_CONFLICT"] }],
  ["calendar.Export", everybody, async () => ({ ...await connected (), key: calendarKey })],
  ["calendar.Export", "", async () => ({ ...await connected (), key: random (16) })],
  ["units.Assign", "moa", shared (({ reservation, unit }) => ({ reservation, units: [unit] }))],
  ["units.Lock", "moa", shared (({ reservation }) => ({ reservation }))],
  ["reserve.PostCharge", "moa", async () => ({ reservation: await booked (), name: "Minibar", price_minor: 450 })],
  ["reserve.VoidCharge", "moa", async () => {
    const reservation = await booked ();
    await good (admin, "reserve.PostCharge", { reservation, name: "Minibar", price_minor: 450 });
    return { reservation, number: 1 };
  }],
  ["reserve.WaiveFee", "moa", async () => ({ reservation: await booked () }), { fine: ["NO_FEE"] }],
  ["catalog.PutPromotion", "oa", () => ({ provider: hotel, code: "SPRING", discount: { percent: 10 } })],
  ["catalog.DeletePromotion", "oa", async () => {
    const code = `OVER${serial++}`;
    await good (admin, "catalog.PutPromotion", { provider: hotel, code, discount: { percent: 10 } });
    return { provider: hotel, code };
  }],
  ["catalog.ListPromotions", "moa", () => ({ provider: hotel })],
  ["tables.Combine", "oa", () => ({ provider: hotel, tables: ["none", "other"] }), { fine: ["NO_UNIT"] }],
  ["tables.Separate", "oa", () => ({ provider: hotel, tables: ["none", "other"] }), { fine: ["NO_UNIT"] }],
  ["tables.Combinations", "moa", () => ({ provider: hotel })],
  ["tables.Seat", "moa", () => ({ reservation: beside (hotel), provider: hotel, people: 2 }), { fine: ["TOO_SMALL"] }],
  ["tables.Covers", "moa", () => ({ provider: hotel })],
  ["reserve.Get", "cmoa", async () => ({ reservation: await booked () })],
  ["reserve.GuestKey", "oa", async () => ({ reservation: await booked () }), { fine: ["NO_RESERVATION"] }],
  ["reserve.ListDay", "moa", () => ({ provider: hotel })],
  ["reserve.List", users, () => ({})],
  ["reserve.List", "moa", () => ({ provider: hotel })],
  ["reserve.List", "oa", () => ({ all_providers: true })],
  ["reserve.List", "coa", () => ({ customer: ids.c }), { sees: rows ("reservations") }],

  ["order.Quote", everybody, () => ({ provider: hotel, lines: [{ offer: soup, quantity: 1 }] })],
  ["order.Place", users, () => meal ()],
  ["order.Place", "moa", who => meal ({ customer: ids[who === "c" ? "d" : "c"] })],
  ["order.Advance", "moa", async () => ({ order: await ordered (), event: "accept" })],
  ["order.Advance", "coa", async () => ({ order: await ordered (), event: "cancel" })],
  ["order.Change", "cmoa", async () => ({ order: await ordered (), version: 1, lines: [{ offer: soup, quantity: 1 }], total_minor: 100 })],
  ["order.Update", "cmoa", async () => ({ order: await ordered (), contact: { name: "Walk" } })],
  ["order.Strike", "moa", async () => {
    const order = await ordered ();
    await good (tokens.o, "order.Advance", { order, event: "accept" });
    return { order, line: 1 };
  }],
  ["order.Get", "cmoa", async () => ({ order: await ordered () })],
  ["order.ListDue", "moa", () => ({ provider: hotel })],
  ["order.Find", "cmoa", async () => {
    const { number, day } = await good (tokens.c, "order.Place", meal ());
    return { provider: hotel, number, day };
  }],
  ["menu.Get", everybody, () => ({ provider: hotel })],
  ["menu.SetSoldOut", "moa", () => ({ offer: soup, undo: true })],
  ["menu.SetStock", "moa", () => ({ offer: soup, stock: "unlimited" })],
  ["menu.Pause", "moa", () => ({ provider: hotel, minutes: 0 })],
  ["order.List", users, () => ({})],
  ["order.List", "moa", () => ({ provider: hotel })],
  ["order.List", "coa", () => ({ customer: ids.c }), { sees: rows ("orders") }],

  ["events.Read", users, () => ({ about: room })],
  ["events.Read", users, () => ({ about: room, visible: true })],
  ["events.Read", "oa", () => ({ about: room, all: true })],
  ["events.Read", "coa", () => ({ about: room, customer: ids.c })],
  ["events.Tell", "a", () => ({ to: room, shard: 1, principals: [room] })],
  ["events.Places", "a", () => ({ principal: ids.c })],

  ["txn.Prepare", "", () => ({ part: beside (room), whole: random (16), attempt: 1, request_id: random (16), actor: { principal: ids.c, kind: "user", roles: 1 }, customer: ids.c, hold: true, items: [{ offer: room, first: 1 }] })],
  ["txn.Quote", "", () => ({ part: beside (room), whole: random (16), attempt: 1, request_id: random (16), actor: { principal: ids.c, kind: "user", roles: 1 }, customer: ids.c, hold: true, items: [{ offer: room, first: 1 }] })],
  ["txn.Bills", "", () => ({ news: [{ to: beside (room), from: random (16), version: 1 }] })],
  ["txn.Follow", "", () => ({ news: [{ to: beside (room), from: random (16), version: 1 }] })],
  ["txn.Settle", "", () => ({ whole: beside (room), part: random (16), attempt: 1 })],
  ["txn.Look", "", () => ({ customer: ids.c, items: [{ offer: room, first: 1 }] })],
  ["txn.Try", "", () => ({ reservation: beside (room) })],
  ["message.FindPerson", users, () => ({ login: logins.d })],
  ["message.Start", users, who => ({ conversation: random (16).replace (/^./, "0"), people: [{ login: logins[who === "d" ? "c" : "d"] }], login: logins[who] })],
  ["message.ContactProvider", users, who => ({ provider: hotel, login: logins[who] })],
  ["message.OpenBooking", "c", async () => ({ reservation: await booked () })],
  ["message.OpenBooking", "m", async () => ({ reservation: await booked (), provider: hotel })],
  ["message.FindBooking", "c", async () => ({ reservation: await booked () })],
  ["message.FindBooking", "m", async () => ({ reservation: await booked (), provider: hotel })],
  ["message.Inbox", "moa", () => ({ provider: hotel })],
  ["message.AddPeople", "cd", async () => ({ conversation: await talk (), people: [{ login: logins.r }] })],
  ["message.Leave", "cd", async () => ({ conversation: await talk () })],
  ["message.Leave", "cr", async () => ({ conversation: await talk ("d", "r"), person: ids.r })],
  ["message.Send", "cd", async () => ({ conversation: await talk (), text: "Hello" })],
  ["message.Ack", "cd", async () => ({ conversation: await talk (), read: 0 })],
  ["message.Read", "cd", async () => ({ conversation: await talk () })],
  ["message.Get", "cd", async () => ({ conversation: await talk () })],
  ["message.List", users, () => ({})],

  ["work.Lead", "oa", () => ({ worker: random (16), for_ms: 0 })],
  ["work.Open", "oa", () => ({ about: hotel })],
  ["work.Save", "oa", () => ({ about: hotel, version: 1000 }), { fine: ["STALE_VERSION"] }],
  ["work.List", "oa", () => ({ provider: hotel })],
  ["work.FailedMails", "moa", () => ({ provider: hotel, about: hotel })],
  ["work.Retry", "oa", async () => ({ task: await given_up () })],
  ["work.Reminders", "oa", () => ({ about: hotel })],
  ["work.MailInboxes", "oa", () => ({ about: hotel, delay_ms: 86400000 })],
  ["work.Missed", "oa", () => ({ about: hotel })],
  ["hook.Disable", "oa", () => ({ hook, url: "https://example.com/another" })],
  ["catalog.HandOverLink", "", () => ({ link: hook, key: ids.o, successor: ids.c, right: "operator_key" })],
  ["catalog.CheckLink", "oa", () => ({ link: hook })],
  ["catalog.CheckLink", "moa", async () => ({ link: (await connected ()).calendar })],
  ["hook.Put", "oa", () => ({ hook: beside (hotel), provider: hotel, url: "https://example.com/" })],
  ["hook.Remove", "oa", async who => {
    if (!"oa".includes (who))
      return { hook }; // a provider has room for eight
    const own = beside (hotel);
    await good (admin, "hook.Put", { hook: own, provider: hotel, url: "https://example.com/" });
    return { hook: own };
  }],
  ["hook.List", "oa", () => ({ provider: hotel })],
  ["address.Validate", users, () => ({ provider: hotel, postcode: "SW1A 1AA" })],
  ["address.Report", "oa", () => ({ provider: hotel, postcode: "SW1A 1AA", verdict: "valid", source: "walk" })],
  ["pay.Create", "cmoa", async () => bill (await booked ())],
  ["pay.Create", "moa", async () => bill (await booked (), { way: "desk" })],
  ["pay.Cancel", "cmoa", async () => ({ payment: await paid () }), { fine: ["UNDER_WAY"] }],
  ["pay.Refund", "moa", async () => ({ payment: await paid () }), { fine: ["WRONG_STATE"] }],
  ["pay.Reverse", "moa", async () => ({ payment: await paid () }), { fine: ["WRONG_STATE", "BAD_WAY", "UNDER_WAY"] }],
  ["pay.Correct", "moa", async () => ({ payment: await paid (), tender: "terminal" }), { fine: ["BAD_WAY"] }],
  ["pay.Transfer", "moa", async () => ({ about: await booked (), target: await booked () }), { fine: ["TOO_MUCH", "WRONG_STATE"] }],
  ["pay.WriteOff", "moa", async () => ({ about: await booked () }), { fine: ["TOO_MUCH"] }],
  ["till.List", "moa", () => ({ provider: hotel })],
  ["till.Close", "moa", () => ({ provider: hotel, currency: "GBP", counted_minor: 0 }), { fine: ["NO_SHIFT"] }],
  ["pay.Resolve", "moa", async () => ({ payment: await paid (), step: 1 })],
  ["pay.Get", "cmoa", async () => ({ payment: await paid () })],
  ["pay.Bill", "cmoa", async () => ({ about: await booked () })],
  ["pay.Folio", "cmoa", async () => ({ about: await booked () })],
  ["pay.List", users, () => ({})],
  ["pay.List", "moa", () => ({ provider: hotel })],
  ["pay.List", "oa", () => ({ stuck: true })],
  ["pay.Receipts", "moa", () => ({ about: hotel })],
  ["pay.Receipts", "cmoa", async () => ({ about: await paid () })],
  ["pay.Report", "oa", async () => ({ payment: await paid (), step: 1, result: "again" })],
  ["pay.Reconcile", "oa", async () => ({ payment: await paid (), version: 1, kind: "refund", reference: "re_1", amount_minor: 1 }),
    { fine: ["WRONG_STATE"] }],
  ["pay.SetCardAccount", "oa", () => ({ provider: hotel, remove: true })],
  ["pay.GetCardAccount", "oa", () => ({ provider: hotel })],
  ["pay.SaveMark", "oa", () => ({ account: "own", read_ms: 0, action: "add" })],
  ["pay.ListMarks", "oa", () => ({})],
  ["pay.Statement", "coa", () => ({ owner: ids.c })],
  ["pay.Statement", "oa", () => ({ owner: hotel })],
  ["pay.Enter", "oa", () => ({ owner: ids.c, amount_minor: 100, currency: "GBP" })],
  ["pay.Draw", "", () => ({ wallet: ids.c, payment: random (16), step: 1, kind: "authorize", amount_minor: 1, currency: "GBP" })],
  ["invoice.Create", "moa", async () => ({ about: await booked (), buyer_name: "Walk" })],
  ["invoice.Preview", "moa", async () => ({ about: await booked (), buyer_name: "Walk" })],
  ["invoice.Credit", "moa", invoiced],
  ["invoice.Pay", "moa", async () => ({ ...await invoiced (), tender: "transfer" })],
  ["invoice.Send", "moa", async () => ({ ...await invoiced (), email: "walk@example.com" })],
  ["invoice.SetSettings", "oa", () => ({ provider: hotel, payment_days: 14 })],
  ["invoice.GetSettings", "moa", () => ({ provider: hotel })],
  ["report.Lines", "moa", month],
  ["invoice.Get", "cmoa", invoiced],
  ["invoice.List", users, () => ({})],
  ["invoice.List", "moa", () => ({ provider: hotel })],
  ["invoice.List", "coa", () => ({ customer: ids.c })],
  ["invoice.List", "cmoa", async () => ({ about: (await good (admin, "invoice.Get", await invoiced ())).invoice.about }),
    { sees: rows ("invoices") }],
  ["report.Occupancy", "moa", month],
  ["report.Covers", "moa", month],
  ["report.Guests", "moa", month],
  ["report.Sales", "moa", month],
  ["report.Takings", "moa", month],

  ["call.Outcome", everybody, () => ({ request_id: beside (hotel) })],
  ["call.Outcome", "oa", () => ({ request_id: beside (hotel), principal: random (16) })],
  ["call.TakeKey", everybody, () => ({ key: beside (hotel), print: 1 })],

  ["cluster.Status", everybody, () => ({})],
  ["cluster.Diagnostics", "oa", () => ({})],
  ["cluster.Members", everybody, () => ({})],
  ["cluster.Ring", everybody, () => ({})],
  ["cluster.Where", everybody, () => ({ id: room })],
  ["cluster.Placement", everybody, () => ({})],
  ["health.Check", everybody, () => ({})],
  ["reflect.Schema", everybody, () => ({})],
  ["cluster.Upgrade", everybody, () => ({})],
  ["cluster.Upgrade", "oa", () => ({ word: "finish" })],
  ["cluster.TransferLeader", "oa", () => ({ shard: 4000 }), { fine: ["NO_SUCH_SHARD"] }],
  ["cluster.SetDown", "oa", () => ({ node: 200, for_ms: 1000 }), { fine: ["NO_SUCH_NODE"] }],
  ["cluster.InjectFault", "a", () => ({ node: 1, list: true }), { fine: ["FAULTS_OFF", "WRONG_NODE"] }],
  ["cluster.ReplaceNode", "a", () => ({ node: 1 }), { fine: ["NODE_RUNS"] }],
  ["cluster.Invite", "a", () => ({ hash: random (16), for_ms: 1000 })],
  ["cluster.Join", everybody, () => ({ secret: random (16), client_endpoint: "tcp://127.0.0.1:1", peer_endpoint: "tcp://127.0.0.1:2",
    gossip_endpoint: "tcp://127.0.0.1:3", public_key: `hex:${random (32)}` }), { fine: ["NOT_INVITED"] }],
  ["cluster.RemoveNode", "a", () => ({ node: 200 }), { fine: ["NO_SUCH_NODE"] }],
  ["cluster.ChangeKeys", "a", () => ({ word: "forbid", node: 200 }), { fine: ["NO_SUCH_NODE", "CURVE_OFF"] }],
  ["cluster.Keyring", "a", () => ({})],
  ["cluster.ChangeKeyring", "a", () => ({ step: "forbid" }), { fine: ["BAD_REQUEST"] }],
  ["cluster.KeepNode", "a", () => ({ node: 200 }), { fine: ["NO_SUCH_NODE"] }],
  ["cluster.SetReplication", "a", () => ({ replication: 5, dry_run: true }), { fine: ["TOO_FEW_NODES", "BAD_REQUEST"] }],
  ["cluster.NoteGateway", "", () => ({ address: "walk:80" })],
  ["cluster.PauseMoves", "a", () => ({ resume: true })],
  ["cluster.Recover", "a", () => ({ lost: [200], dry_run: true }), { fine: ["NO_SUCH_NODE"] }],
  ["cluster.OpenShards", "a", () => ({})],
  ["cluster.ReplicaReports", "", () => ({})],
  ["cluster.NoteRecovery", "", () => ({ epoch: 1, lost: [200], shards: [], term: 1 })],
  ["cluster.BindFolder", "a", () => ({ node: 1, first_replica: 1, folder: random (16) }), { fine: ["NOT_FOUND"] }],
  ["cluster.NoteMoves", "a", () => ({ node: 1, first_replica: 1, moves: [{ shard: 1, phase: 1 }] }), { fine: ["NOT_FOUND"] }],
  ["cluster.Activity", "oa", () => ({})],
  ["cluster.NoteBackup", "a", () => ({ bytes: 1 })],
  ["cluster.SnapshotOpen", "a", () => ({ save: random (16), shard: 4000 }), { fine: ["NO_SUCH_SHARD"] }],
  ["cluster.SnapshotRead", "a", () => ({ save: random (16), shard: 1, piece: 0 }), { fine: ["NO_SNAPSHOT", "NOT_LEADER"] }],
  ["cluster.SnapshotRecount", "a", () => ({ save: random (16), shard: 1 }), { fine: ["NO_SNAPSHOT"] }],
  ["cluster.ReadLog", "a", () => ({ shard: 4000 }), { fine: ["NO_SUCH_SHARD"] }],
  ["cluster.Compare", "a", () => ({ shard: 4000 }), { fine: ["NO_SUCH_SHARD"] }],
  ["cluster.ReplicaHash", "", () => ({ shard: 1, replica: 1, index: 1 })],
  ["cluster.ReplicaVerdict", "", () => ({ shard: 1, replica: 1, index: 1, term: 1, hash: 1, outcome: "differs", refill: true })],
  ["cluster.SnapshotClose", "a", () => ({ save: random (16), shard: 1 }), { fine: ["NO_SNAPSHOT", "NOT_LEADER"] }],
];

const { methods, more_methods } = await good ("", "reflect.Schema");

test ("every method is walked, and its schema says who may call it and what it touches", () => {
  const names = [...methods, ...more_methods].map (method => method.name).sort ();
  assert.deepEqual ([...new Set (walk.map (([name]) => name))].sort (), names);
  const lines = readdirSync (`${root}/schemas`).filter (file => file.endsWith (".cddl"))
    .flatMap (file => readFileSync (`${root}/schemas/${file}`, "utf8").split ("\n"));
  const silent = lines.filter ((line, i) => /^method-/.test (line) && !/^; who: .+; touches: ./.test (lines[i - 1]));
  assert.deepEqual (silent, []);
});

test ("everybody may do what the list says, and nothing else", async () => {
  await open ();
  const wrong = [];
  for (const [name, may, ask, { fine = [], sees = () => true } = {}] of walk)
    await Promise.all ([...everybody].map (async who => {
      const send = who === (may.at (-1) ?? "a") ? commandCall : jsonCall; // so that `maitre call` shows every reply too
      const { answer, reason, message } = await call (tokens[who], name, await ask (who), send);
      const allowed = answer ? sees (answer) : fine.includes (reason);
      if (allowed !== may.includes (who) || (!answer && !fine.includes (reason) && !denials.includes (reason)))
        wrong.push (`${name} by ${who}: ${answer ? "allowed" : `${reason} ${message}`}`);
    }));
  assert.deepEqual (wrong, []);
});

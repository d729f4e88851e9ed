// Sessions, addresses and mailed links, where a node needs several shards, and the mail that anybody can cause.
import assert from "node:assert/strict";
import { spawnSync } from "node:child_process";
import { test } from "node:test";
import { call, password, person } from "../gateway/door.mjs";
import { admin, ask, beside, provider, random, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

const post = async (path, body, token) => (await call ("POST", path, { body, token })).json;
const works = async token => (await call ("GET", "/v1/me", { token })).code === 200;
const ends = token => until (async () => !await works (token), "the end of a token");
const newAddress = () => `${random (6)}@example.com`;
const proven = async email => ({ email, proof: (await ask ("auth.ProveEmail", { email })).proof });
const register = address => post ("/v1/register", { login: `u${random (6)}`, password, address });
const newIdentity = () => ({ issuer: "https://id.example.com", subject: random (6) });
const { token: gateway } = await post ("/v1/keys", { name: "door", roles: [], scope: "gateway" }, admin);

async function withMail (refuse, run) {
  const { url, mails } = await mailServer ({ refuse });
  const running = await worker ("--mail", url, "--mail-from", "town@example.com", "--site", "https://town.example", "--lease", "10000");
  try {
    for (let shard = 0; shard < 8; shard++)
      await until (async () => (await ask ("work.Open", { about: `${shard}`.padStart (20, "0").padEnd (32, "0") })).version, "a worker");
    await run ((to, subject) => until (() => mails.find (one => one.to === to && subject.test (one.subject)), `${subject} to ${to}`), running);
  } finally {
    await running.end ();
  }
}

test ("an identity's tokens end with it, the password's stay, and each change is mailed", () => withMail (undefined, async mailTo => {
  const email = newAddress (), { login } = await register (await proven (email)), own = await post ("/v1/login", { login, password });
  let former = [];
  for (const identity of [newIdentity (), newIdentity ()]) {
    await ask ("auth.LinkIdentity", { login, password, identity }, gateway);
    for (const { web_token } of former) await ends (web_token);
    former = [await ask ("auth.LoginByIdentity", { identity }, gateway), await ask ("auth.LoginByIdentity", { identity }, gateway)];
    assert.ok (await works (former[0].web_token));
  }
  await post ("/v1/login/unlink", { login, password });
  for (const { web_token } of former) await ends (web_token);
  assert.deepEqual ((await ask ("auth.ListSessions", { login }, own.access_token)).sessions.map (one => one.session), [own.session]);
  await mailTo (email, /another service/);
  await ask ("auth.Lock", { login });
  await mailTo (email, /locked/);
  await ask ("auth.DeleteUser", { login });
  await mailTo (email, /deleted/);
}));

test ("an identity's token ends with it, also if its session has made room for others", async () => {
  const { login } = await person (), identity = newIdentity ();
  await ask ("auth.LinkIdentity", { login, password, identity }, gateway);
  const { web_token } = await ask ("auth.LoginByIdentity", { identity }, gateway);
  for (let i = 0; i < 33; i++) await ask ("auth.LoginByIdentity", { identity }, gateway);
  assert.ok (await works (web_token));
  await post ("/v1/login/unlink", { login, password });
  await ends (web_token);
});

test ("an invitation ends with the API key that made it", async () => {
  const key = await post ("/v1/keys", { name: "agent", roles: ["operator"] }, admin), id = await provider (), code = random (16);
  const { invitation } = await ask ("catalog.InviteMember", { provider: id, email: newAddress (), role: "owner" }, key.token);
  const { login, token } = await person ();
  await ask ("catalog.IssueInvitation", { provider: id, invitation, code });
  await ask ("auth.RevokeApiKey", { key: key.id });
  assert.equal ((await post (`/v1/providers/${id}/invitations/accept`, { login, code }, token)).reason, "NO_INVITATION");
});

test ("a reused refresh token ends the access token, which then ends no other session", async () => {
  const { login, session: first } = await person ();
  const refresh = ({ session, sequence, refresh_token }) => post ("/v1/refresh", { login, session, sequence, refresh_token });
  const stolen = await refresh (await refresh (first));
  assert.equal ((await refresh (first)).reason, "REFRESH_REUSED");
  await ends (stolen.access_token);
  const later = await post ("/v1/login", { login, password });
  assert.equal ((await post ("/v1/logout", { login }, stolen.access_token)).reason, "TOKEN_REVOKED");
  assert.equal ((await refresh (later)).sequence, 2);
});

test ("a link makes one account, at the same moment and after that account is gone", async () => {
  const address = await proven (newAddress ());
  await Promise.all ([0, 1, 2, 3].map (() => register (address)));
  const { users } = await ask ("auth.ListUsers", { text: address.email });
  assert.equal (users.length, 1);
  await ask ("auth.DeleteUser", { login: users[0].login });
  assert.equal ((await register ({ ...address, proof: address.proof.toUpperCase () })).reason, "BAD_CODE");
  assert.ok ((await register (await proven (address.email))).login);
});

test ("a registration under a taken login harms neither that account nor the link", async () => {
  const email = newAddress (), { login } = await register (await proven (email)), address = await proven (newAddress ());
  for (const taken of [login, (await person ()).login]) {
    assert.equal ((await post ("/v1/register", { login: taken, password, address })).reason, "LOGIN_TAKEN");
    assert.equal ((await post ("/v1/login/email", { email: address.email, password })).reason, "BAD_CREDENTIALS");
  }
  assert.equal ((await post ("/v1/login/email", { email, password })).login, login);
  assert.ok ((await register (address)).login);
});

test ("a registration that its caller gives up at any moment leaves no second account", async () => {
  for (let timeout = 2; timeout < 400; timeout = Math.ceil (timeout * 1.25)) {
    const address = await proven (newAddress ()), request = JSON.stringify ({ login: `u${random (6)}`, password, address });
    const { status, stderr } = spawnSync (`${process.env.BIN}/maitre`, ["call", "auth.Register", request, "--timeout", `${timeout}`]);
    assert.notEqual (status, 2, `${stderr}`);
    await person (); // its password is hashed after the abandoned one
    await register (address);
    assert.equal ((await ask ("auth.ListUsers", { text: address.email })).users.length, 1, `after ${timeout} ms`);
  }
});

test ("the cookie of a revoked session names nobody", async () => {
  const { login } = await person (), { headers } = await call ("POST", "/v1/session", { body: { login, password } });
  const named = async () => (await call ("GET", "/v1/session", { headers: { cookie: headers.get ("set-cookie").split (";")[0] } })).json.login;
  assert.equal (await named (), login);
  await ask ("auth.Revoke", { login });
  await until (async () => await named () === null, "the end of the session");
});

test ("nothing that is meant for an address reaches a login that looks like it", async () => {
  const email = newAddress (), login = email.toUpperCase (), id = await provider (), writer = await person ();
  await register (await proven (email));
  await assert.rejects (ask ("message.FindPerson", { login }, writer.token), /NO_USER/);
  await post ("/v1/register", { login, password });
  for (const [method, request, token] of [
    ["message.FindPerson", { login }, writer.token],
    ["message.Start", { conversation: beside (id), title: "Door code", login: writer.login, people: [{ login }] }, writer.token],
    ["catalog.AddMembers", { provider: id, members: [{ login: writer.login, role: "staff" }, { login, role: "staff" }] }],
    ["groups.Add", { provider: id, group: "Members", logins: [login] }], ["catalog.RemoveMember", { provider: id, login }],
    ["auth.ResetPassword", { login, password }], ["auth.FindUser", { login }], ["auth.Lock", { login }], ["auth.DeleteUser", { login }],
  ])
    await assert.rejects (ask (method, request, token), /AMBIGUOUS_LOGIN/, method);
  assert.ok ((await post ("/v1/login", { login, password })).access_token);
  await ask ("auth.Lock", { login, exact_login: true });
  assert.equal ((await post ("/v1/login", { login, password })).reason, "LOCKED");
  const own = newAddress ();
  await post ("/v1/register", { login: own, password, address: await proven (own) });
  assert.equal ((await ask ("message.FindPerson", { login: own }, writer.token)).login, own);
});

test ("an invitation ends with the account of its maker", async () => {
  for (const [method, expected] of Object.entries ({ "auth.FindUser": undefined, "auth.Lock": "NO_INVITATION",
    "auth.DeleteUser": "NO_INVITATION", "catalog.AddMembers": "NO_INVITATION" })) {
    const maker = await person (), { login, token } = await person (), id = await provider (), code = random (16);
    await ask ("catalog.AddMembers", { provider: id, members: [{ login: maker.login, role: "owner" }] });
    const { invitation } = await ask ("catalog.InviteMember", { provider: id, email: newAddress (), role: "owner" }, maker.token);
    await ask ("catalog.IssueInvitation", { provider: id, invitation, code });
    if (method === "catalog.AddMembers")
      for (const role of ["kitchen", "owner"]) await ask (method, { provider: id, members: [{ login: maker.login, role }] });
    else
      await ask (method, { login: maker.login });
    if (method === "auth.Lock") await ask (method, { login: maker.login, unlock: true });
    assert.equal ((await post (`/v1/providers/${id}/invitations/accept`, { login, code }, token)).reason, expected);
  }
});

test ("a login that spells a customer's id diverts no export or membership", async () => {
  const { login, session: { user } } = await person ();
  const run = (...more) => spawnSync (`${process.env.BIN}/maitre`, ["auth", "export", user, ...more], { encoding: "utf8" });
  await post ("/v1/register", { login: user, password });
  assert.equal (run ().status, 2);
  await assert.rejects (ask ("catalog.AddMembers", { provider: await provider (), members: [{ login: user, role: "staff" }] }), /AMBIGUOUS_LOGIN/);
  assert.deepEqual (["--customer", "--exact-login"].map (flag => JSON.parse (run (flag).stdout).rows[0].account.login), [login, user]);
});

test ("a provider's name that is an address is not shown", async () => {
  const { login } = await ask ("auth.LoginByIdentity", { identity: newIdentity (), profile: { name: "ida.berg@example.com" } }, gateway);
  assert.doesNotMatch (JSON.stringify (await ask ("message.FindPerson", { login }, (await person ()).token)), /berg/);
});

const deferred = line => line.includes (".invalid") ? "450 4.1.2 Recipient address rejected: Domain not found" : undefined;

test ("links that cannot be delivered neither fill a shard nor stay long", async () => {
  const about = await provider (), open = () => ask ("work.Open", { about });
  const task = (id, email) => ({ task: id, kind: "mail", provider: id, about: id, due_ms: 1, attempts: 0,
    data: "hex:" + Buffer.from (`1\0\0\0\0${email}\0\0\0`).toString ("hex") });
  const save = async tasks => ask ("work.Save", { about, version: (await open ()).version, tasks });
  const old = (Date.now () - 3 * 3600000).toString (16).padStart (12, "0") + about.slice (12);
  await save ([task (old, "old@nowhere.invalid")]);
  await withMail (deferred, () => until (async () => (await open ()).tasks.length === 0, "the end of an old link"));
  for (let batch = 0; batch < 3; batch++)
    await save (Array.from ({ length: 40 }, () => task (beside (about), `${random (4)}@nowhere.invalid`)));
  const waiting = async () => (await ask ("work.List", { page_size: 1000 })).tasks;
  await withMail (deferred, () => until (async () => {
    const tasks = await waiting ();
    return tasks.length === 64 && tasks.every (one => one.error?.includes (": the address "));
  }, "a bounded queue, with errors that raise no alarm"));
  assert.deepEqual ((await ask ("work.List", { dead: true })).tasks, []);
  await withMail (undefined, () => until (async () => (await waiting ()).length === 0, "an empty queue"));
});

test ("one deferred guest raises no alarm, but all guests do", () => withMail (deferred, async mailTo => {
  const id = await provider (), offer = beside (id);
  await ask ("catalog.PutOffer", { offer, provider: id, kind: "room", name: "Double", price_minor: 9000, currency: "GBP",
    bucket_kind: "night", first_bucket: 40000, last_bucket: 40100, capacity: 9 });
  const book = (email, reservation = beside (id)) =>
    ask ("reserve.Create", { reservation, mode: "book", items: [{ offer, first: 40001 }], contact: { email } });
  const typo = beside (id), failure = async () => (await ask ("work.FailedMails", { provider: id, about: typo })).tasks[0];
  await book ("bob@example.com");
  await mailTo ("bob@example.com", /./);
  await book ("ann@typo.invalid", typo);
  await until (async () => (await failure ())?.attempts >= 4, "the retries");
  assert.match ((await failure ()).error, /: the address /);
  await book ("eve@other.invalid");
  await until (async () => (await ask ("cluster.Status", {})).problems.some (one => one.kind === "mail_failing"), "the alarm");
}));

test ("a guest exports the messages that a business in another shard keeps after the first has erased them", async () => {
  const shardOf = async id => (await ask ("cluster.Where", { id })).shard, guest = await person (), items = [], hall = await provider ();
  const band = await until (async () => {
    const id = await provider ();
    return await shardOf (id) !== await shardOf (hall) && id;
  }, "a business in another shard");
  for (const id of [hall, band]) {
    items.push ({ offer: beside (id), first: 40001 });
    await ask ("catalog.PutOffer", { offer: items.at (-1).offer, provider: id, kind: "hall", name: "Wedding", price_minor: 9000,
      currency: "GBP", bucket_kind: "night", first_bucket: 40000, last_bucket: 40100, capacity: 1 });
  }
  const reservation = beside (hall), exported = about => ask ("privacy.Export", { about }, guest.token);
  await ask ("reserve.Create", { reservation, mode: "book", items }, guest.token);
  const { conversation } = await ask ("message.OpenBooking", { reservation }, guest.token), [part] = (await exported (reservation)).related;
  await ask ("message.Send", { conversation, text: "No nuts" }, guest.token);
  await until (async () => (await exported (part)).messages, "the message");
  await ask ("reserve.Cancel", { reservation }, guest.token);
  await ask ("privacy.Erase", { about: reservation });
  assert.equal ((await exported (part)).messages[0].text, "No nuts");
});

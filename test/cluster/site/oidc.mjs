// Logging in through an OpenID Connect provider.
import assert from "node:assert/strict";
import { createHmac, createPublicKey, sign } from "node:crypto";
import { call } from "../gateway/door.mjs";
import { newFactor, recoveryCode } from "../gateway/totp.mjs";
import { ask, random, until } from "../worker/rig.mjs";
import { account, api, checkPage, password, task, unique, visit } from "./browser.mjs";
import { issuer, newKey, provider, rotate, site } from "./oidc_rig.mjs";
import { dialog, enter, hotel, press, see, withMail } from "./owner_helpers.mjs";

const BUTTON = `Continue with ${new URL (issuer).host}`, START = "/login?back=/account";
const open = (path = START, user) => visit (path, { baseURL: site, user });
const sessionOf = async page => (await page.request.get ("/v1/session")).json ();

async function signIn (page, who, button = BUTTON) {
  await press (page, button);
  await enter (page, { Who: who });
  await press (page, "Sign in");
  return page;
}

async function userOf (who) {
  const page = await signIn (await open (), who);
  await see (page, "Your details");
  return (await sessionOf (page)).user;
}

task ("N4: the first login makes an account, and the next finds it after the keys have changed", async () => {
  const who = unique ("ida"), user = await userOf (who), { login } = await api ("GET", `/v1/principals/${user}`);
  const { profile, identity } = await api ("GET", `/v1/users/${login}/profile`);
  assert.deepEqual ([profile.name, profile.email, identity], ["Ida Berg", `${who}@example.com`, { issuer, subject: who }]);
  rotate ("ec", "client_secret_post");
  assert.equal (await userOf (who), user);
  rotate ();
});

task ("N4: such an account gets a password, is locked, and is deleted", async () => {
  const who = unique ("ida"), page = await open ();
  await checkPage (page, "oidc-login");
  await signIn (page, who);
  await see (page, "You have none.");
  await checkPage (page, "oidc-account");
  const { login, user } = await sessionOf (page);
  await press (page, "Choose a password");
  await enter (page, { "New password": password });
  await press (page, "Save and log in");
  await see (page, "It is connected to this account.");
  await api ("PUT", `/v1/users/${login}/lock`, {});
  await see (await signIn (await open (), who), /locked/);
  await api ("DELETE", `/v1/users/${login}`);
  await api ("POST", "/v1/register", { login, password });
  assert.ok (![user, (await api ("GET", `/v1/users/${login}`)).id].includes (await userOf (who)));
});

task ("N4: an identity joins an account only when its user asks, and a second factor stays required", async () => {
  const { id, user } = await hotel (), namesake = unique ("ida"), who = unique ("ida"), code = random (16);
  await api ("PUT", `/v1/users/${user.login}/profile`, { profile: { email: `${namesake}@example.com` } });
  await api ("POST", `/v1/users/${user.login}/confirmation`);
  await ask ("auth.IssueConfirmation", { user: user.id, code });
  await api ("POST", `/v1/users/${user.login}/confirm`, { code }, user.token);
  assert.notEqual (await userOf (namesake), user.id);
  const connect = async (page, secret, expected) => {
    await enter (page, { Password: secret });
    await press (page, "Connect");
    await see (page, expected);
  };
  await connect (await signIn (await open ("/account", user), namesake, "Connect"), password, "already logs in to another account");
  const page = await signIn (await open ("/account", user), who, "Connect");
  await connect (page, "not the password", "the password is wrong");
  await checkPage (page, "oidc-connect");
  await connect (page, password, "It is connected to this account.");
  await (await signIn (await open ("/login"), who)).waitForURL (/\/(business|staff|setup)/);

  await api ("PUT", `/v1/providers/${id}/factor`, { required: true });
  await see (await signIn (await open (`/login?back=/staff/${id}`), who), "This business requires two-step login");
  await api ("POST", "/v1/factor", { login: user.login, password, ...newFactor () });
  const later = await signIn (await open (), who);
  await enter (later, { "Code or recovery code": newFactor ().otp });
  assert.equal ((await sessionOf (later)).login, null);
  await press (later, "Log in");
  await press (later, "Disconnect");
  assert.ok ((await later.request.get (`/v1/providers/${id}/members`)).ok ());
  await enter (dialog (later), { Password: password });
  await press (dialog (later), "Disconnect");
  await enter (dialog (later), { "Code or recovery code": recoveryCode });
  await press (dialog (later), "Disconnect");
  await later.waitForURL (/\/login/);
  assert.notEqual (await userOf (who), user.id);
});

task ("N4: a new password comes with a warning that the identity still logs in", () => withMail (async mailTo => {
  const who = unique ("ida"), page = await signIn (await open (), who);
  await press (page, "Choose a password");
  await enter (page, { "New password": password });
  await press (page, "Save and log in");
  await see (page, "still logs in after a change of password");
  assert.ok (JSON.stringify (await mailTo (`${who}@example.com`, "Your password was changed")).includes (issuer));
}));

const signedBy = key => text => sign ("sha256", Buffer.from (text), key).toString ("base64url");
const withPublicKey = text => createHmac ("sha256", createPublicKey (provider.key).export ({ type: "spki", format: "pem" })).update (text).digest ("base64url");

const forged = (claims, header = {}, signature = signedBy (provider.key)) => token => {
  const change = (part, more) => Buffer.from (JSON.stringify ({ ...JSON.parse (Buffer.from (part, "base64url")), ...more })).toString ("base64url");
  const [head, body] = token.split ("."), text = `${change (head, header)}.${change (body, claims)}`;
  return `${text}.${signature (text)}`;
};

const REFUSED = "The provider’s answer was refused", UNAVAILABLE = /is not available.*use your password/;

/** Presses the provider's button. The page shows the sentence, and only the gateway's answer names the cause. */
async function refused (page, sentence, cause) {
  let detail;
  await page.route ("**/v1/session/oidc/*", async route => {
    const response = await route.fetch ();
    if (!response.ok ()) ({ detail } = await response.json ());
    await route.fulfill ({ response });
  });
  await press (page, BUTTON);
  await until (() => detail, "the gateway refuses");
  assert.match (detail, new RegExp (cause));
  await see (page, sentence);
  await page.unroute ("**/v1/session/oidc/*");
}

task ("N4: each wrong ID token gets its own error", async () => {
  provider.forge = () => "no token";
  const page = await signIn (await open (), unique ("ida"));
  await see (page, REFUSED);
  await checkPage (page, "oidc-error");
  for (const [expected, forge] of [
    ["wrong algorithm or format", () => "no token"],
    ["wrong issuer", forged ({ iss: site })],
    ["wrong audience", forged ({ aud: "another" })],
    ["wrong audience", forged ({ aud: ["maitred", "another"], azp: "another" })],
    ["wrong nonce", forged ({ nonce: "another" })],
    ["wrong period of validity", forged ({ exp: 1 })],
    ["wrong subject", forged ({ sub: "" })],
    ["wrong algorithm", forged ({}, { alg: "none" }, () => "")],
    ["wrong algorithm", forged ({}, { alg: "HS256" }, withPublicKey)],
    ["wrong signature", forged ({}, {}, signedBy (newKey ()))],
    ["Your details", forged ({})],
  ]) {
    assert.equal ((await sessionOf (page)).login, null);
    provider.forge = forge;
    await page.goto (START);
    if (expected.startsWith ("wrong")) await refused (page, REFUSED, expected);
    else await press (page, BUTTON).then (() => see (page, expected));
  }
  provider.forge = undefined;
});

task ("N4: a code works once, and neither it nor the ID token works in another browser", async () => {
  const page = await open (), step = name => page.waitForRequest (`**/oidc/${name}`);
  const [redeem, finish] = await Promise.all ([step ("redeem"), step ("finish"), signIn (page, unique ("ida"))]);
  await see (page, "Your details");
  const stranger = await open ();
  const send = async (name, data, headers) =>
    (await (await stranger.request.post (`/v1/session/oidc/${name}`, { data, headers: { origin: site, ...headers } })).json ()).reason;
  assert.equal (await send ("redeem", redeem.postDataJSON (), { cookie: await redeem.headerValue ("cookie") }), "OIDC_CODE");
  assert.equal (await send ("start", { link: true }), "NO_TOKEN");
  assert.equal (await send ("start", {}, { origin: issuer }), "OTHER_SITE");
  assert.equal (await send ("start", {}), undefined);
  assert.equal (await send ("redeem", redeem.postDataJSON ()), "OIDC_STATE");
  assert.equal (await send ("finish", finish.postDataJSON ()), "OIDC_TOKEN");
  await see (await signIn (stranger, "nobody"), "The login was cancelled");
  await page.goto (`/login/return?${new URLSearchParams (redeem.postDataJSON ())}`);
  await see (page, "has expired or was already used");
});

task ("N4: passwords work while the provider hangs, is down or names another issuer", async () => {
  const user = await account (), page = await open ();
  let waiting;
  provider.intercept = request => waiting = request.socket;
  const timedOut = refused (page, UNAVAILABLE, /does not answer \(Timeout/);
  await until (() => waiting, "the gateway asks");
  assert.ok ((await page.request.post ("/v1/login", { data: { login: user.login, password } })).ok ());
  assert.ok (!waiting.destroyed, "the same gateway still waits");
  await timedOut;
  provider.intercept = (_, response) => response.end (JSON.stringify ({ issuer: site }));
  await refused (page, REFUSED, "names another issuer");
  provider.intercept = request => request.socket.destroy ();
  await refused (page, UNAVAILABLE, /does not answer \((?!Timeout)/);
  await enter (page, { "E-mail or login": user.login, Password: password });
  await press (page, "Log in");
  await see (page, "Your details");
  provider.intercept = undefined;
});

task ("N4: a gateway without a provider offers none", async () => {
  const page = await visit ("/login");
  await see (page, "Forgot your password?");
  assert.equal (await page.getByRole ("button", { name: /Continue with/ }).count (), 0);
  assert.equal ((await page.request.post ("/v1/session/oidc/start", { data: {} })).status (), 404);
  assert.ok (!("oidc_issuer" in (await call ("GET", "/v1/session")).json));
});

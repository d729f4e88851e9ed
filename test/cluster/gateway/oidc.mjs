// The gateway as the client of a strict OpenID Connect provider, up to the token request. Whole logins are in site/oidc.mjs.
import assert from "node:assert/strict";
import { spawn } from "node:child_process";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { text } from "node:stream/consumers";
import { after, test } from "node:test";
import { until } from "../worker/rig.mjs";

const { BIN, CLUSTER, SECOND_PORT } = process.env, site = `http://127.0.0.1:${SECOND_PORT}`;
let announcesIssuer = false;

// Its client is registered for client_secret_post. It has issued no code, so that client gets invalid_grant (RFC 6749, 5.2).
const provider = createServer (async (request, response) => {
  const form = new URLSearchParams (await text (request));
  const send = (code, body, headers) =>
    response.writeHead (code, { "content-type": "application/json", ...headers }).end (JSON.stringify (body));
  if (request.url === "/.well-known/openid-configuration")
    send (200, {
      issuer, authorization_endpoint: `${issuer}/auth`, token_endpoint: `${issuer}/token`, jwks_uri: `${issuer}/keys`,
      response_types_supported: ["code"], subject_types_supported: ["public"],
      id_token_signing_alg_values_supported: ["RS256"],
      token_endpoint_auth_methods_supported: ["client_secret_basic", "client_secret_post"],
      authorization_response_iss_parameter_supported: announcesIssuer,
    });
  else if (request.headers.authorization || form.get ("client_id") !== "maitred" || form.get ("client_secret") !== "s3cret")
    send (401, { error: "invalid_client" }, { "www-authenticate": 'Basic realm="token"' });
  else
    send (400, { error: "invalid_grant" });
}).listen (0, "127.0.0.1");
await once (provider, "listening");
const issuer = `http://127.0.0.1:${provider.address ().port}`;
after (() => provider.close ());

/** Runs a gateway during the test. Returns a function that gives its log. */
async function gateway (context, ...options) {
  let log = "";
  writeFileSync (`${CLUSTER}/oidc.secret`, "\ufeffs3cret\r\n");
  const child = spawn (`${BIN}/maitre-gateway`, ["--listen", new URL (site).host, "--key-file", `${CLUSTER}/gateway.token`,
    "--oidc-issuer", issuer, "--oidc-client", "maitred", "--oidc-secret", `${CLUSTER}/oidc.secret`, ...options]);
  child.stderr.on ("data", more => log += more);
  context.after (() => child.kill () && once (child, "exit"));
  await until (() => log.includes ("listens on"), "the gateway");
  return () => log;
}

async function redeem (more) {
  const post = (step, body, headers) => fetch (`${site}/v1/session/oidc/${step}`, {
    method: "POST", body: JSON.stringify (body),
    headers: { origin: site, "content-type": "application/json", connection: "close", ...headers },
  });
  const started = await post ("start", {}), cookie = started.headers.get ("set-cookie").split (";")[0];
  const state = new URL ((await started.json ()).url).searchParams.get ("state");
  return (await (await post ("redeem", { code: "the-code", state, ...more }, { cookie })).json ()).detail;
}

test ("--oidc-auth chooses among the methods that the provider lists", async context => {
  await gateway (context, "--oidc-auth", "client_secret_post");
  assert.match (await redeem (), /code was used already/);
});

test ("a code without iss is redeemed only if the provider does not announce iss", async context => {
  await gateway (context);
  assert.match (await redeem (), /invalid_client/);
  announcesIssuer = true;
  assert.match (await redeem (), /without its issuer/);
  assert.match (await redeem ({ iss: issuer }), /invalid_client/);
});

test ("a refused login leaves its reason in the log, but no secret", async context => {
  const log = await gateway (context);
  await redeem ({ iss: site });
  await redeem ({ state: "another" });
  await redeem ({ iss: issuer });
  await until (() => log ().includes ("OIDC_UNAVAILABLE"), "the last line");
  assert.match (log (), /OIDC_TOKEN: .*wrong issuer.*\n.*OIDC_STATE.*\n.*invalid_client/);
  assert.doesNotMatch (log (), /s3cret|the-code/);
});

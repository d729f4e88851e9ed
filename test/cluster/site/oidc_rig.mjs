// A certified OpenID Connect provider, and two gateways that use it behind one address.
import { spawn } from "node:child_process";
import { generateKeyPairSync, randomUUID } from "node:crypto";
import { once } from "node:events";
import { writeFileSync } from "node:fs";
import { createServer, request } from "node:http";
import { createRequire } from "node:module";
import { after } from "node:test";
import { until } from "../worker/rig.mjs";

const { BIN, CLUSTER } = process.env;
const { default: Provider } = await import (createRequire (`${BIN}/npm/`).resolve ("oidc-provider"));
const secret = "a secret: with+odd&characters%", children = [], servers = [];

after (() => {
  for (const child of children) child.kill ();
  for (const server of servers) server.close ().closeAllConnections ();
});

async function listen (handler) {
  const server = createServer (handler).listen (0, "127.0.0.1");
  await once (server, "listening");
  servers.push (server);
  return server;
}

/** `intercept` answers in the provider's place, and `forge` replaces its ID token. */
export const provider = { intercept: undefined, forge: undefined, key: undefined };
export const newKey = (type = "rsa") => generateKeyPairSync (type, { modulusLength: 2048, namedCurve: "P-256" }).privateKey;

let serve, steps = 0;
const ports = [];
// For a browser, localhost and 127.0.0.1 are different sites.
export const issuer = `http://localhost:${(await listen ((...both) => (provider.intercept ?? serve) (...both))).address ().port}`;

// Each step of a login goes to the other gateway.
const balancer = await listen ((incoming, outgoing) => {
  if (incoming.url.startsWith ("/v1/session/oidc")) steps++;
  const { method, headers, url: path } = incoming;
  incoming.pipe (request ({ host: "127.0.0.1", port: ports[steps % 2], method, headers, path, agent: false }, answer =>
    answer.pipe (outgoing.writeHead (answer.statusCode, answer.headers))).on ("error", () => outgoing.destroy ()));
});
export const site = `http://127.0.0.1:${balancer.address ().port}`;

async function interact (oidc, context) {
  const accountId = context.query.who;
  if (!accountId) {
    context.body = "<form><input name=who aria-label=Who><button>Sign in</button></form>";
    return;
  }
  const grant = new oidc.Grant ({ accountId, clientId: "maitred" });
  grant.addOIDCScope ("openid profile email");
  const result = accountId === "nobody" ? { error: "access_denied" } : { login: { accountId }, consent: { grantId: await grant.save () } };
  context.redirect (await oidc.interactionResult (context.req, context.res, result));
}

/** Starts the provider anew, with a new key and without the old one. */
export function rotate (type = "rsa", method = "client_secret_basic") {
  provider.key = newKey (type);
  const oidc = new Provider (issuer, {
    clients: [{ client_id: "maitred", client_secret: secret, redirect_uris: [`${site}/login/return`],
      id_token_signed_response_alg: type === "rsa" ? "RS256" : "ES256", token_endpoint_auth_method: method }],
    clientAuthMethods: [method],
    jwks: { keys: [{ ...provider.key.export ({ format: "jwk" }), kid: randomUUID () }] },
    cookies: { keys: [secret] },
    pkce: { required: () => true },
    features: { devInteractions: { enabled: false } },
    renderError: (context, error) => void (context.body = error),
    claims: { profile: ["name"], email: ["email", "email_verified"] },
    findAccount: (_, sub) => ({ accountId: sub, claims: () => ({ sub, name: "Ida Berg", email: `${sub}@example.com`, email_verified: true }) }),
  });
  oidc.use (async (context, next) => {
    await (context.path.startsWith ("/interaction/") ? interact (oidc, context) : next ());
    if (provider.forge && context.body?.id_token) context.body.id_token = provider.forge (context.body.id_token);
  });
  serve = oidc.callback ();
}

rotate ();
writeFileSync (`${CLUSTER}/oidc.secret`, `${secret}\n`);
for (let i = 0; i < 2; i++) {
  const probe = await listen (), { port } = probe.address ();
  await once (probe.close (), "close");
  ports.push (port);
  children.push (spawn (`${BIN}/maitre-gateway`, ["--listen", `127.0.0.1:${port}`, "--site", `${BIN}/site`, "--key-file", `${CLUSTER}/gateway.token`,
    "--oidc-issuer", issuer, "--oidc-client", "maitred", "--oidc-secret", `${CLUSTER}/oidc.secret`], { stdio: "inherit" }));
  await until (() => fetch (`http://127.0.0.1:${port}/readyz`).then (answer => answer.ok, () => false), "the gateway");
}

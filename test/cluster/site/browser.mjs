// What the site's tests share: people with browsers of their own, the checks of a page, and faults.
import assert from "node:assert/strict";
import { execFile, execFileSync } from "node:child_process";
import { randomInt } from "node:crypto";
import { mkdirSync, readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after, test } from "node:test";
import { promisify } from "node:util";
import { admin, good, password, url } from "../gateway/door.mjs";

const { BIN, ROOT, CLUSTER, SCREENSHOTS, TASKS, MAITRED_TEST_SAMPLE } = process.env;
const require = createRequire (`${BIN}/npm/`);
const axe = readFileSync (require.resolve ("axe-core/axe.min.js"), "utf8");

export { admin, password, url };
export const patience = 10000 * Number (process.env.MAITRED_PATIENCE ?? 1);
export const phone = { width: 390, height: 844 }, desktop = { width: 1280, height: 800 };

let launched, visitors = [];

export function browser () {
  launched ??= require ("playwright-core").chromium.launch ({
    executablePath: process.env.CHROMIUM ??
      execFileSync ("sh", ["-c", "command -v chromium-headless-shell || command -v chromium || command -v google-chrome"], { encoding: "utf8" }).trim (),
    args: ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
      "--disable-component-update", "--disable-sync"],
  });
  return launched;
}
after (async () => (await launched)?.close ());

/** Calls the API to prepare or verify a test, as an administrator unless a token is given. Returns the JSON. */
export const api = async (verb, path, body, token = admin) => (await good (verb, path, { token, body })).json;

const run = randomInt (1e8, 1e9); // several files share a cluster, and a busy machine reuses process ids
let names = 0;

/** A word that no other test uses, for logins, short names and search terms. */
export const unique = prefix => `${prefix}${run}x${names++}`;

/** A new account. Its token lasts five minutes. */
export async function account (...roles) {
  const login = unique ("user");
  await api ("POST", "/v1/register", { login, password });
  if (roles.length > 0) await api ("PUT", `/v1/users/${login}/roles`, { roles: ["customer", ...roles] });
  const session = await api ("POST", "/v1/login", { login, password }, "");
  return { login, id: session.user, token: session.access_token };
}

/** Today in a time zone, plus some days. */
export function day (days = 0, timeZone = "UTC") {
  const today = new Intl.DateTimeFormat ("sv", { timeZone }).format (new Date ());
  return new Date (Date.parse (today) + days * 86400000).toISOString ().slice (0, 10);
}

/** Opens `path` in a new browser profile, logged in as `user` if there is one. Other options go to the profile. */
export async function visit (path, { user, ...options } = {}) {
  const context = await (await browser ()).newContext ({ baseURL: url, viewport: desktop, locale: "en-GB", ...options });
  context.setDefaultTimeout (patience);
  if (user) {
    const answer = await context.request.post ("/v1/session", { data: { login: user.login, password: user.password ?? password } });
    assert.ok (answer.ok (), await answer.text ());
  }
  const page = await context.newPage (), errors = [];
  page.on ("pageerror", error => errors.push (error.stack));
  page.on ("console", message => /Content Security Policy/.test (message.text ()) && errors.push (message.text ()));
  visitors.push ({ context, page, errors });
  await page.goto (path);
  return page;
}

/** Chromium keeps no copy of a body that the page reads as a blob, as the site does with the API's answers. Those are fetched again. */
export async function responseBody (response) {
  const kept = await response.body ();
  if (kept.length > 0 || response.request ().method () !== "GET") return kept;
  return (await response.frame ().page ().request.get (response.url ())).body ();
}

export const settled = page => page.waitForFunction (() => document.querySelector ("h1") && !document.querySelector ("[aria-busy=true]"));

/** Nothing runs off a phone or a desktop screen, and axe-core finds nothing. With $SCREENSHOTS, saves both pictures. */
export async function checkPage (page, name) {
  const own = page.viewportSize ();
  await settled (page);
  for (const size of own.width === phone.width ? [desktop, own] : [phone, own]) {
    await page.setViewportSize (size);
    if (SCREENSHOTS) {
      mkdirSync (SCREENSHOTS, { recursive: true });
      await page.screenshot ({ path: `${SCREENSHOTS}/${name}-${size.width}.png`, fullPage: await page.locator ("dialog[open]").count () === 0 });
    }
    const excess = await page.evaluate (() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.ok (excess <= 0, `${name} is ${excess} pixels too wide at ${size.width}`);
  }
  if (!await page.evaluate (() => "axe" in window)) await page.evaluate (`(() => { const module = undefined; ${axe} }) ()`);
  const found = await page.evaluate (async () => (await window.axe.run ({ resultTypes: ["violations"] })).violations
    .map (one => `${one.id}: ${one.nodes.map (node => `${node.html} ${node.failureSummary}`).join ("\n")}`));
  assert.deepEqual (found, [], name);
}

/** Runs scripts/cluster on the test's cluster: cluster ("kill", "2"), cluster ("start", "gateway"). */
export const cluster = (...words) => promisify (execFile) (`${ROOT}/scripts/cluster`, [...words, "--dir", CLUSTER, "--bin", BIN]);

/**
 * A test, named after the task that it performs ("G3: ..."). An uncaught error in any of its pages fails it.
 * The standard tier runs only those with `sample`. $TASKS is a regular expression that selects tests by name.
 */
export function task (name, body, { sample = false } = {}) {
  if (TASKS ? !new RegExp (TASKS).test (name) : MAITRED_TEST_SAMPLE && !sample) return;
  test (name, async () => {
    try {
      await body ();
      assert.deepEqual (visitors.flatMap (({ errors }) => errors), []);
    } catch (error) {
      for (const { page, errors } of visitors) {
        const shown = await page.locator ("body").ariaSnapshot ({ timeout: 5000 }).catch (() => "(closed)");
        console.log (`--- ${page.url ()}\n${errors.join ("\n")}\n${shown.slice (0, 6000)}`);
      }
      throw error;
    } finally {
      await Promise.all (visitors.map (({ context }) => context.close ()));
      visitors = [];
    }
  });
}

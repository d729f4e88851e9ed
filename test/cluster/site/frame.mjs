// What all pages share: real addresses, the HTML for link previews, the login, and how amounts are read and shown.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { account, api, checkPage, password, task, unique, url, visit } from "./browser.mjs";

const { BIN, ROOT } = process.env;

task ("a business's address has its title and description in the HTML, as text", async () => {
  const short_name = unique ("inn");
  const { id } = await api ("POST", "/v1/providers", { kind: "hotel", name: "Bed & </title>", description: 'A "quiet"\n<inn>' });
  await api ("PUT", `/v1/providers/${id}/short-name`, { short_name });
  for (const path of [`/${short_name}`, `/${id}/book`]) {
    const answer = await fetch (url + path), html = await answer.text ();
    assert.equal (answer.status, 200);
    assert.match (html, /<title>Bed &#38; &#60;\/title&#62;<\/title>/);
    assert.match (html, /<meta name="description" content="A &#34;quiet&#34; &#60;inn&#62;">/);
    assert.match (answer.headers.get ("content-security-policy"), /script-src 'self';.*frame-ancestors 'none'$/);
  }
  const statuses = { "/": 200, "/bookings/1": 200, "/nobody-here": 404, "/embed/bookings": 404, "/missing.js": 404 };
  for (const [path, status] of Object.entries (statuses)) assert.equal ((await fetch (url + path)).status, status, path);
}, { sample: true });

task ("a link leads through the login to its page, and a login never leads to another site", async () => {
  const { login } = await account ();
  const { id } = await api ("POST", "/v1/providers", { kind: "hotel", name: "Seaview" });
  const page = await visit (`/staff/${id}`);
  await page.getByLabel ("Login").fill (login);
  await page.getByLabel ("Password").fill (password);
  await checkPage (page, "login");
  await page.getByRole ("button", { name: "Log in" }).click ();
  await page.getByRole ("heading", { name: "You do not work for Seaview" }).waitFor ();
  await page.goto ("/login?back=//elsewhere.invalid");
  await page.waitForURL (`${url}/`);
  await page.goto ("/nobody-here");
  await page.getByRole ("heading", { name: "Page not found" }).waitFor ();
  await checkPage (page, "not-found");
}, { sample: true });

task ("amounts follow ISO 4217, and a typed amount is read rightly or not at all", async () => {
  const { outputFiles: [bundle] } = await createRequire (`${BIN}/npm-site/`) ("esbuild").build ({
    entryPoints: [`${ROOT}/router/gateway/site/src/lib/money.ts`], nodePaths: [`${BIN}/npm-site/node_modules`],
    bundle: true, write: false, globalName: "amounts" });
  const page = await visit ("/login");
  const run = expression => page.evaluate (`(() => { ${bundle.text}; return amounts.${expression}; }) ()`);
  const typed = [["1,250", "GBP", 125000], ["1.250,5", "EUR", 125050], ["9,50", "EUR", 950], ["1 250.00", "GBP", 125000],
    ["1.250", "JPY", 1250], ["1.250", "KWD", 1250], ["12.5", "JPY"], ["1,250", "KWD"], ["0.125", "GBP"], ["1,250,50", "GBP"],
    ["12,34,567", "GBP"], ["1e3", "GBP"], ["-5", "GBP"], ["", "GBP"]];
  for (const [text, currency, minor] of typed) assert.equal (await run (`parseAmount ("${text}", "${currency}")`), minor, text);
  assert.match (await run ('money (1500000, "HUF")'), /^HUF\s15,000\.00$/);
  assert.match (await run ('money (1500, "ISK")'), /^ISK\s1,500$/);
}, { sample: true });

task ("a write whose answer is lost and whose retry is rate-limited keeps its idempotency key", async () => {
  const { login } = await account (), page = await visit ("/login"), keys = [];
  await page.route ("**/v1/session", route => {
    if (route.request ().method () !== "POST") return route.continue ();
    keys.push (route.request ().headers ()["idempotency-key"]);
    if (keys.length === 1) return route.abort ();
    return keys.length === 2 ? route.fulfill ({ status: 429, json: { status: 429, reason: "ADDRESS_RATE", detail: "" } }) : route.continue ();
  });
  await page.getByLabel ("Login").fill (login);
  await page.getByLabel ("Password").fill (password);
  await page.getByRole ("button", { name: "Log in" }).click ();
  await page.getByText ("it will not be done twice").waitFor ();
  await page.getByRole ("button", { name: "Log in" }).click ();
  await page.getByRole ("button", { name: "Log out" }).waitFor ();
  assert.deepEqual (keys, [keys[0], keys[0], keys[0]]);
});

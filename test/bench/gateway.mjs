// Gateway figures of client/manual/operators/speed.md: what idle connections cost; how soon many people learn of one change; the size of the site's first page.
//   eval "$(scripts/cluster env)"; node test/bench/gateway.mjs
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { Agent, request } from "node:http";
import { createRequire } from "node:module";
import { dirname } from "node:path";

const many = 1000;
const { MAITRE_URL: url, MAITRE_TOKEN: token, MAITRE_CLUSTER: cluster } = process.env;
if (!url || !cluster) throw new Error ("run eval \"$(scripts/cluster env)\" first");
const agent = new Agent ({ keepAlive: true, maxFreeSockets: many });

/** @returns {Promise<{ body: any, headers: any, code: number }>} */
const ask = (method, path, body, headers = { authorization: `Bearer ${token}` }) => new Promise ((resolve, reject) => {
  const call = request (url + path, { method, agent, headers: { "content-type": "application/json", ...headers } }, answer => {
    let text = "";
    answer.on ("data", part => { text += part; });
    answer.on ("end", () => answer.statusCode < 400 ? resolve ({ body: text && JSON.parse (text), headers: answer.headers, code: answer.statusCode })
      : reject (new Error (text)));
  });
  call.on ("error", reject);
  call.end (body && JSON.stringify (body));
});
const post = async (path, body) => (await ask ("POST", path, body)).body;
const rank = (times, part) => times.sort ((a, b) => a - b)[Math.min (times.length - 1, Math.floor (times.length * part))];

async function make_offer (capacity) {
  const provider = (await post ("/v1/providers", { kind: "other", name: "Bench" })).id;
  return (await post ("/v1/offers", { provider, kind: "other", name: "Seat", price_minor: 100, currency: "GBP", bucket_kind: "slot",
    from: "0", to: "1000", capacity })).id;
}

const memory_kib = () => {
  const pid = readFileSync (`${dirname (cluster)}/gateway.pid`, "utf8").trim ();
  return Number (/VmRSS:\s+(\d+)/.exec (readFileSync (`/proc/${pid}/status`, "utf8"))[1]);
};

/** Each has asked something, and keeps its connection. */
async function idle () {
  const before = memory_kib ();
  await Promise.all (Array.from ({ length: many }, () => ask ("GET", "/v1/me")));
  console.log (`${many} idle connections: the gateway has ${Math.round (memory_kib () / 1024)} MiB, and had ${Math.round (before / 1024)}`);
}

/** All of them have the same sold-out evening open when somebody gives his place back. */
async function freed_place () {
  const offer = await make_offer (1), path = `/v1/offers/${offer}/availability?from=5`;
  const booking = await post ("/v1/reservations", { mode: "book", items: [{ offer, from: "5" }] });
  const known = { "if-none-match": (await ask ("GET", path)).headers.etag, prefer: "wait=30" };
  const told = Array.from ({ length: many }, () => ask ("GET", path, undefined, known).then (({ body }) => [performance.now (), body.rows[0].confirmed]));
  await new Promise (resolve => setTimeout (resolve, 5000)); // all wait
  await post (`/v1/reservations/${booking.id}/cancel`, {});
  const done = performance.now ();
  const heard = await Promise.all (told);
  if (heard.some (([, confirmed]) => confirmed !== 0)) throw new Error ("somebody was told of something else");
  const times = heard.map (([at]) => at - done);
  console.log (`${many} people hear of a freed place: half after ${rank (times, 0.5).toFixed (0)} ms, all after ${rank (times, 1).toFixed (0)} ms`);
}

async function first_page () {
  const bin = dirname (execFileSync ("sh", ["-c", "command -v maitre"], { encoding: "utf8" }).trim ());
  const { chromium } = createRequire (`${bin}/npm/`) ("playwright-core");
  const browser = await chromium.launch ({ executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium", args: ["--disable-gpu"] });
  const page = await browser.newPage (), network = await page.context ().newCDPSession (page);
  let bytes = 0, requests = 0;
  await network.send ("Network.enable");
  network.on ("Network.loadingFinished", event => { bytes += event.encodedDataLength; requests++; });
  await page.goto (url, { waitUntil: "networkidle" });
  await browser.close ();
  console.log (`the site's first page: ${requests} requests, ${Math.round (bytes / 1000)} KB`);
}

await first_page (); // before the others fill the catalogue
await idle ();
await freed_place ();
agent.destroy ();

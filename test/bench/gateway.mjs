// The gateway figures of node/speed.md: bookings over HTTP and by libmaitre, one after the other on the same cluster, with the processor time of
// each part; what idle connections cost; how soon many people learn of one change; the size of the site's first page.
//   eval "$(scripts/cluster env)"; node test/bench/gateway.mjs [CLIENTS ...] [--seconds 5]
import { execFile, execFileSync } from "node:child_process";
import { readFileSync, readdirSync } from "node:fs";
import { Agent, request } from "node:http";
import { createRequire } from "node:module";
import { dirname } from "node:path";
import { promisify } from "node:util";

const words = process.argv.slice (2), option = words.indexOf ("--seconds"), seconds = option < 0 ? 5 : Number (words.splice (option, 2)[1]);
const many = 1000;
const { MAITRE_URL: url, MAITRE_TOKEN: token, MAITRE_CLUSTER: cluster } = process.env;
if (!url || !cluster) throw new Error ("run eval \"$(scripts/cluster env)\" first");
const agent = new Agent ({ keepAlive: true, maxFreeSockets: many });

/** Processor seconds of the gateway, and of all nodes, since they started. */
function spent () {
  const folder = dirname (cluster), sum = { gateway: 0, nodes: 0 };
  for (const name of readdirSync (folder).filter (file => file.endsWith (".pid"))) {
    const stat = readFileSync (`/proc/${readFileSync (`${folder}/${name}`, "utf8").trim ()}/stat`, "utf8").split (") ")[1].split (" ");
    sum[name === "gateway.pid" ? "gateway" : "nodes"] += (Number (stat[11]) + Number (stat[12])) / 100;
  }
  return sum;
}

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

async function over_http (clients) {
  const offer = await make_offer (1000000), times = [], end = performance.now () + seconds * 1000;
  await Promise.all (Array.from ({ length: clients }, async () => {
    for (let begin; (begin = performance.now ()) < end; times.push (performance.now () - begin))
      await post ("/v1/reservations", { mode: "book", items: [{ offer, from: String (times.length % 1000) }] });
  }));
  return { ops: times.length, p50_ms: rank (times, 0.5), p99_ms: rank (times, 0.99) };
}

async function by_libmaitre (clients) {
  const { stdout } = await promisify (execFile) ("maitre", ["bench", "reserve", "--clients", clients, "--seconds", seconds, "--json"].map (String));
  return JSON.parse (stdout);
}

async function bookings (clients) {
  for (const [name, run] of [["HTTP", over_http], ["libmaitre", by_libmaitre]]) {
    const before = spent (), { ops, p50_ms, p99_ms } = await run (clients), after = spent ();
    const cpu = part => ((after[part] - before[part]) * 1000 / ops).toFixed (3);
    console.log (`${name}: ${clients} clients, ${Math.round (ops / seconds)}/s, p50 ${p50_ms.toFixed (2)} ms, p99 ${p99_ms.toFixed (2)} ms; ` +
      `1,000 bookings take ${cpu ("gateway")} s of the gateway and ${cpu ("nodes")} s of the nodes`);
  }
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
for (const clients of words.length ? words.map (Number) : [1, 64]) await bookings (clients);
agent.destroy ();

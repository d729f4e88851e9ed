// What photos cost bookings: `maitre bench reserve` alone and beside each load, in turns on one cluster.
// `scripts/bench photos` runs it; each result is a line of JSON.
import { execFile } from "node:child_process";
import { once } from "node:events";
import { createServer, request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { png } from "../cluster/gateway/pictures.mjs";

const option = (name, fallback) => process.argv.includes (name) ? Number (process.argv[process.argv.indexOf (name) + 1]) : fallback;
const seconds = option ("--seconds", 5), warmup = option ("--warmup", 1), clients = option ("--clients", 64);
const UPLOADS_A_SECOND = 1, DOWNLOADS_A_SECOND = 50, VISITORS = 10, KEPT = 10;
const { MAITRE_URL: url, MAITRE_TOKEN: token } = process.env;
if (!url) throw new Error ("run eval \"$(scripts/cluster env)\" first");
const file = png (1000, 1000);

/** The JSON of the response; a picture is received and dropped. */
const ask = (method, path, body, base = url) => new Promise ((resolve, reject) => {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  request (base + path, { method, headers }, answer => {
    const json = answer.headers["content-type"].includes ("json"), parts = [];
    answer.on ("data", part => json && parts.push (part));
    answer.on ("end", () => answer.statusCode < 400 ? resolve (json && JSON.parse (Buffer.concat (parts)))
      : reject (new Error (Buffer.concat (parts).toString ())));
  }).on ("error", reject).end (body);
});

const { id: provider } = await ask ("POST", "/v1/providers", JSON.stringify ({ kind: "hotel", name: "Photo bench" }));
const photos = [];
async function upload () {
  photos.push ((await ask ("POST", `/v1/providers/${provider}/photos`, file)).id);
  if (photos.length > KEPT) await ask ("DELETE", `/v1/photos/${photos.shift ()}`);
}
let served = 0;
const download = () => ask ("GET", `/v1/photos/${photos[photos.length - 1 - served++ % (KEPT / 2)]}`);

// The control moves the same bytes over loopback, without the gateway and the nodes.
const bare = createServer ((_, response) => response.setHeader ("content-type", "image/png").end (file));
await once (bare.listen (0, "127.0.0.1"), "listening");
const downloadBare = () => ask ("GET", "/", undefined, `http://127.0.0.1:${bare.address ().port}`);

/** Does the work so many times a second until `load.over`; returns the rate that it reached. */
async function pace (work, rate, load) {
  const begin = performance.now ();
  let count = 0;
  while (!load.over) {
    await work ();
    await sleep (Math.max (0, begin + ++count * 1000 / rate - performance.now ()));
  }
  return count * 1000 / (performance.now () - begin);
}

async function bookings () {
  const words = ["bench", "reserve", "--clients", clients, "--seconds", seconds, "--warmup", warmup, "--json"];
  return JSON.parse ((await promisify (execFile) ("maitre", words.map (String))).stdout).ops / seconds;
}

const LOADS = {
  uploads: { uploader: upload },
  downloads: { visitor: download },
  control: { visitor: downloadBare },
  both: { uploader: upload, visitor: download },
};

async function bookingsBeside ({ uploader, visitor }) {
  const load = { over: false };
  const [rate, uploads, ...visitors] = await Promise.all ([
    bookings ().finally (() => { load.over = true; }),
    uploader ? pace (uploader, UPLOADS_A_SECOND, load) : 0,
    ...Array.from ({ length: visitor ? VISITORS : 0 }, () => pace (visitor, DOWNLOADS_A_SECOND / VISITORS, load))]);
  return { beside_per_s: rate, uploads_per_s: uploads, downloads_per_s: visitors.reduce ((sum, one) => sum + one, 0) };
}

for (let i = 0; i < KEPT; i++) await upload ();
let before = await bookings ();
for (const [beside, load] of Object.entries (LOADS)) {
  const rates = await bookingsBeside (load), after = await bookings ();
  const alone = (before + after) / 2; // before and after, because a cluster slows down as it fills
  const result = { workload: "photos", beside, clients, photo_bytes: file.length, ratio: rates.beside_per_s / alone,
    alone_per_s: alone, ...rates };
  console.log (JSON.stringify (result, (_, value) => typeof value === "number" ? Number (value.toFixed (2)) : value));
  before = after;
}
for (const id of photos) await ask ("DELETE", `/v1/photos/${id}`);
bare.close ();

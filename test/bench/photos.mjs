// What photos cost bookings: `maitre bench reserve` alone and beside uploads and downloads, in turns on one cluster.
//   eval "$(scripts/cluster env)"; node test/bench/photos.mjs [--seconds 5] [--rounds 3] [--clients 64]
import { execFile } from "node:child_process";
import { request } from "node:http";
import { setTimeout as sleep } from "node:timers/promises";
import { promisify } from "node:util";
import { png } from "../cluster/gateway/pictures.mjs";

const option = (name, fallback) => process.argv.includes (name) ? Number (process.argv[process.argv.indexOf (name) + 1]) : fallback;
const seconds = option ("--seconds", 5), rounds = option ("--rounds", 3), clients = option ("--clients", 64);
const UPLOADS_A_SECOND = 1, DOWNLOADS_A_SECOND = 50, VISITORS = 10, KEPT = 10;
const { MAITRE_URL: url, MAITRE_TOKEN: token } = process.env;
if (!url) throw new Error ("run eval \"$(scripts/cluster env)\" first");
const file = png (1000, 1000);

/** The JSON of the response; a picture is received and dropped. */
const ask = (method, path, body) => new Promise ((resolve, reject) => {
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/json" };
  request (url + path, { method, headers }, answer => {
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
  const words = ["bench", "reserve", "--clients", clients, "--seconds", seconds, "--warmup", 1, "--json"];
  return JSON.parse ((await promisify (execFile) ("maitre", words.map (String))).stdout).ops / seconds;
}

for (let i = 0; i < KEPT; i++) await upload ();
const results = [];
for (let round = 0; round < rounds; round++) {
  const before = await bookings (), load = { over: false };
  const [beside, uploads, ...visitors] = await Promise.all ([bookings ().finally (() => { load.over = true; }),
    pace (upload, UPLOADS_A_SECOND, load), ...Array.from ({ length: VISITORS }, () => pace (download, DOWNLOADS_A_SECOND / VISITORS, load))]);
  const downloads = visitors.reduce ((sum, rate) => sum + rate);
  const alone = (before + await bookings ()) / 2; // before and after, because a cluster slows down as it fills
  results.push ({ ratio: beside / alone, alone_per_s: alone, with_photos_per_s: beside, uploads_per_s: uploads, downloads_per_s: downloads });
}
for (const id of photos) await ask ("DELETE", `/v1/photos/${id}`);
results.sort ((a, b) => a.ratio - b.ratio);
console.log (JSON.stringify ({ workload: "photos", clients, photo_bytes: file.length, ...results[Math.floor (rounds / 2)],
  ratios: results.map (({ ratio }) => ratio) }, (_, value) => typeof value === "number" ? Number (value.toFixed (2)) : value));

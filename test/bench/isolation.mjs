// What eight costly callers cost other businesses: `maitre bench reserve` alone and beside each load, in turns.
// `scripts/bench isolation` runs it; each result is a line of JSON.
import { execFile } from "node:child_process";
import { parseArgs, promisify } from "node:util";
import { CALLERS, createLoads, createNaming, createWaitingList, logIn } from "./isolation_loads.mjs";

const text = { type: "string" };
const { values: options, positionals: metricsPorts } = parseArgs ({
  options: { seconds: text, warmup: text, rounds: text, hotels: text, capacity: text }, allowPositionals: true,
});
if (!process.env.MAITRE_URL) throw new Error ("there is no gateway; run this as: scripts/bench isolation");

const maitre = async (...words) => JSON.parse ((await promisify (execFile) ("maitre", [...words, "--json"])).stdout);
const bookings = () =>
  maitre ("bench", "reserve", "--clients", "64", "--seconds", options.seconds, "--warmup", options.warmup);
const print = result => console.log (JSON.stringify ({ workload: "isolation", ...result },
  (_, value) => typeof value === "number" ? Number (value.toFixed (2)) : value));

/** Summed over the nodes. */
async function leaderChanges () {
  let sum = 0;
  for (const port of metricsPorts) {
    const metrics = await (await fetch (`http://127.0.0.1:${port}/metrics`)).text ();
    sum += Number (/^maitred_leader_changes_total\S* (\d+)/m.exec (metrics)[1]);
  }
  return sum;
}

/** Does the work while the callers repeat the requests. Returns its result, and what happened meanwhile. */
async function beside (requests, work) {
  await logIn (); // a long run outlasts an access token
  const changes = await leaderChanges (), counts = { answered: 0, refused: {} };
  let over = false;
  async function repeat (_, caller) {
    for (let n = caller; !over; n++) {
      const answer = await requests[n % requests.length] (caller, Math.floor (n / requests.length));
      const reason = answer.status >= 300 && (answer.json ().reason ?? answer.status);
      if (reason) counts.refused[reason] = (counts.refused[reason] ?? 0) + 1;
      else counts.answered++;
    }
  }
  const callers = Array.from ({ length: CALLERS }, repeat);
  const [result] = await Promise.all ([work ().finally (() => { over = true; }), ...callers]);
  return [result, { leader_changes: await leaderChanges () - changes, ...counts }];
}

async function compare (loads) {
  const rows = [];
  let before = await bookings ();
  for (let round = 0; round < Number (options.rounds); round++) {
    for (const [name, requests] of Object.entries (loads)) {
      const [loaded, counts] = await beside (requests, bookings), after = await bookings ();
      const alone = (before.ops_per_s + after.ops_per_s) / 2; // because a cluster slows down as it fills
      rows.push ({ beside: name, ratio: loaded.ops_per_s / alone, alone_per_s: alone,
        beside_per_s: loaded.ops_per_s, ...counts });
      print (rows.at (-1));
      before = after;
    }
  }
  for (const name of Number (options.rounds) > 1 ? Object.keys (loads) : []) {
    const own = rows.filter (row => row.beside === name).sort ((a, b) => a.ratio - b.ratio);
    print ({ beside: name, median_of: own.length, ratio: own[(own.length - 1) >> 1].ratio,
      leader_changes: own.reduce ((sum, row) => sum + row.leader_changes, 0) });
  }
}

const loads = await createLoads ();
await compare (loads);
if (options.hotels) {
  const [replay, counts] = await beside (loads.mix,
    () => maitre ("replay", "hotels", options.hotels, "--capacity", options.capacity));
  print ({ beside: "mix", ...counts, replay });
}
await compare ({ naming: await createNaming (Number (options.rounds)) });
await compare ({ waiting_list: await createWaitingList () });

// The workloads of comparisons and budgets. `fill` prepares a cluster, `start` starts its loads with what `fill` has
// returned, and `count` says how many operations they have done.
import assert from "node:assert/strict";
import { readFileSync, writeFileSync } from "node:fs";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const LONGEST_S = 3600, SETUP_PATIENCE_MS = 60000, WRITTEN_BACK_MS = 40000;
const SETUP_WRITES = { reserve: 2000, pair: 2000, guest: 3000, read: 12000 };
const file = name => fileURLToPath (new URL (`../${name}`, import.meta.url));

function checkBench (report) {
  const { errors, refused, workload } = JSON.parse (report);
  assert.ok (errors === 0 && (refused === 0 || workload === "pair"), `some calls failed: ${report}`);
}

/** Its timeouts do not count, because it is paused while the other cluster has its turn. */
function checkWrk (report) {
  assert.ok (report.includes ("Requests/sec") && !/Non-2xx|(connect|read|write) [1-9]/.test (report), `some requests failed: ${report}`);
}

/** Returns the file of the offers' ids. */
function fillOffers (cluster) {
  cluster.run (process.execPath, file ("http_booking.mjs"), "providers", "offers");
  return "offers";
}

/** Returns the first and the last day of arrival. */
function fillHotels (cluster) {
  cluster.run (process.execPath, file ("search.mjs"), "fill", ".");
  return readFileSync (`${cluster.dir}/arrivals`, "utf8").trim ().split (" ");
}

/** Returns the file of the paths to read. */
function fillAvailability (cluster) {
  cluster.run (process.execPath, file ("availability.mjs"), "fill", ".");
  return "paths";
}

/** `fill` returns the arguments of wrk's script. */
const overHttp = (kind, connections, script, fill) => ({
  gateway: true,
  count: cluster => cluster.answered (kind),
  fill,
  start: (cluster, words) => cluster.load (checkWrk, "wrk", "--threads", 1, "--connections", connections,
    "--duration", LONGEST_S, "--timeout", 10, "--script", file (script), cluster.url, "--", ...words),
});

const NAMED = {
  "availability": overHttp ("read", 64, "availability.lua", cluster => [fillAvailability (cluster)]),
  "http-booking": overHttp ("write", 64, "http_booking.lua", cluster => [fillOffers (cluster), 0, "key", "full"]),
  "search": overHttp ("read", 64, "search.lua", cluster => [...fillHotels (cluster), "dates"]),
  "search-beside": overHttp ("read", 84, "search_beside.lua", cluster => [fillOffers (cluster), ...fillHotels (cluster)]),
  "idle": { // an operation is one second of one node
    idle: true,
    count: cluster => performance.now () / 1000 * cluster.nodes,
    settleMs: WRITTEN_BACK_MS,
    start (cluster) {
      cluster.run (`${cluster.bin}/maitre`, "bench", "reserve", "--clients", 1, "--seconds", 1, "--warmup", 0);
      writeFileSync (`${cluster.dir}/cluster/worker.conf`, "");
      cluster.script ("up");
    },
  },
};

/** Each build is loaded by its own `maitre`, unless that lacks the workload. Then it is the one in `newestBin`. */
const fromC = (name, clients, newestBin) => ({
  count: cluster => cluster.answered (name === "read" ? "read" : "write"),
  async start (cluster) {
    const bin = cluster.run (`${cluster.bin}/maitre`, "bench", "--help").includes (`\n  ${name} `) ? cluster.bin : newestBin;
    cluster.load (checkBench, `${bin}/maitre`, "bench", name, "--clients", clients, "--seconds", LONGEST_S, "--warmup", 0, "--json",
      "--timeout", LONGEST_S * 1000); // it is paused with calls in flight
    for (const end = performance.now () + SETUP_PATIENCE_MS; await cluster.answered ("write") < SETUP_WRITES[name]; await sleep (100))
      assert.ok (performance.now () < end && cluster.loads[0].child.exitCode === null, "maitre bench did not finish its setup");
  },
});

export const workloadOf = (name, newestBin) => NAMED[name] ?? fromC (...name.split (":"), newestBin);

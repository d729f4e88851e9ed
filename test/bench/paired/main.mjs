// What `scripts/bench --against` and `--budget` run. The words after the workload are options for `scripts/cluster up`.
//
//   main.mjs --bin DIR --port N [--bin DIR --port N --window MS] --dir DIR --nodes N
//     --seconds N --warmup N --rounds N -- WORKLOAD ...
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { printBudget } from "./budget.mjs";
import { Cluster } from "./cluster.mjs";
import { measureBlocks, reportBlocks } from "./compare.mjs";
import { workloadOf } from "./workloads.mjs";

const one = { type: "string" }, several = { type: "string", multiple: true };
const { values, positionals: [name, ...options] } = parseArgs ({ allowPositionals: true,
  options: { bin: several, port: several, dir: one, nodes: one, seconds: one, warmup: one, rounds: one, window: one } });
const workload = workloadOf (name, values.bin[0]), blocks = [];

/** A cluster for each build, with its load paused. */
async function start (bins) {
  const clusters = bins.map ((bin, i) => new Cluster ({ bin, dir: `${values.dir}/${i}`, port: Number (values.port[i]),
    nodes: Number (values.nodes), options, gateway: workload.gateway }));
  // Filling can take minutes, and a gateway would close the connections of a load that is paused for so long.
  const filled = clusters.map (cluster => workload.fill?.(cluster));
  for (const [i, cluster] of clusters.entries ()) {
    await workload.start (cluster, filled[i]);
    cluster.signalLoads ("SIGSTOP");
  }
  await sleep (workload.settleMs ?? 0);
  return clusters;
}

for (let round = 0; round < values.rounds; round++) {
  const inTurn = pair => round % 2 === 0 ? pair : [...pair].reverse (); // neither build is always the first to start
  const clusters = await start (inTurn (values.bin));
  if (clusters.length === 1) await printBudget (name, clusters[0], workload, values);
  else blocks.push (...(await measureBlocks (clusters, workload, values)).map (inTurn));
  for (const cluster of clusters) await cluster.endLoads ();
  for (const cluster of clusters) cluster.remove ();
}
if (blocks.length > 0) reportBlocks (name, workload, blocks);

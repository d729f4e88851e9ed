// Compares two builds. Both clusters run all the time, and their loads take turns, so both meet the same machine.
import { setTimeout as sleep } from "node:timers/promises";
import { sum } from "./cluster.mjs";
import { ratioOf } from "./ratio.mjs";

const WINDOW_MS = 500;
const SETTLE_MS = 130; // calls in flight end, and the nodes publish their metrics

async function runFor (cluster, ms) {
  const begun = performance.now ();
  cluster.signalLoads ("SIGCONT");
  await sleep (ms);
  cluster.signalLoads ("SIGSTOP");
  const seconds = (performance.now () - begun) / 1000;
  await sleep (SETTLE_MS);
  return seconds;
}

/**
 * For each build, the rate and the processor time of an operation, in blocks of four windows. Their order A B B A cancels
 * a steady drift. The processor time includes what a cluster leaves for the pauses of its load.
 */
export async function measureBlocks (clusters, workload, { seconds, warmup }) {
  const totals = () => Promise.all (clusters.map (async cluster => ({ us: cluster.processorUs (), ops: await workload.count (cluster) })));
  const blocks = [];
  for (let ms = 0; ms < warmup * 1000; ms += WINDOW_MS)
    for (const cluster of clusters) await runFor (cluster, WINDOW_MS);
  await sleep (SETTLE_MS);
  for (let before = await totals (); blocks.length < Math.max (2, seconds * 1000 / (2 * WINDOW_MS));) {
    const ran = [0, 0];
    for (const side of [0, 1, 1, 0]) ran[side] += await runFor (clusters[side], WINDOW_MS);
    const after = await totals ();
    blocks.push (after.map (({ ops, us }, side) =>
      ({ rate: (ops - before[side].ops) / ran[side], us: (us - before[side].us) / (ops - before[side].ops) })));
    before = after;
  }
  return blocks;
}

export function reportBlocks (name, workload, blocks) {
  const report = { workload: name, windows: 2 * blocks.length };
  const add = (field, label, prefix) => {
    const pairs = blocks.map (block => block.map (side => side[field])), { ratio, low, high } = ratioOf (pairs);
    const mean = side => Math.round (sum (pairs.map (pair => pair[side])) / pairs.length), round = number => Number (number.toFixed (3));
    Object.assign (report, { [label]: mean (0), [`against_${label}`]: mean (1), [`${prefix}ratio`]: round (ratio),
      [`${prefix}interval`]: [round (low), round (high)] });
  };
  if (!workload.idle) add ("rate", "ops_per_s", "");
  add ("us", "cpu_us", "cpu_");
  console.log (JSON.stringify (report));
}

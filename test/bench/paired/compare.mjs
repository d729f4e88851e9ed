// Compares two builds. Both clusters run all the time, and their loads take turns, so both meet the same machine.
import { setTimeout as sleep } from "node:timers/promises";
import { sum } from "./cluster.mjs";
import { ratioOf } from "./ratio.mjs";

const BLOCK_MS = 1000; // of each build
const PAUSE_SHARE = 0.2; // of a window; calls in flight end
const PUBLISH_MS = 130; // the nodes publish their metrics

async function runFor (cluster, ms) {
  const begun = performance.now ();
  cluster.signalLoads ("SIGCONT");
  await sleep (ms);
  cluster.signalLoads ("SIGSTOP");
  const seconds = (performance.now () - begun) / 1000;
  await sleep (ms * PAUSE_SHARE);
  return seconds;
}

/**
 * For each build, the rate and the processor time of an operation, in blocks of windows. Their order A B B A cancels
 * a steady drift. The processor time includes what a cluster leaves for the pauses of its load.
 */
export async function measureBlocks (clusters, workload, { seconds, warmup, window }) {
  const totals = () => Promise.all (clusters.map (async cluster => ({ us: cluster.processorUs (), ops: await workload.count (cluster) })));
  const blocks = [], windowMs = Number (window), windows = 2 * Math.round (BLOCK_MS / windowMs / 2);
  for (let ms = 0; ms < warmup * 1000; ms += windowMs)
    for (const cluster of clusters) await runFor (cluster, windowMs);
  await sleep (PUBLISH_MS);
  for (let before = await totals (); blocks.length < Math.max (2, seconds * 1000 / (windows * windowMs));) {
    const ran = [0, 0];
    for (let done = 0; done < windows; done += 2)
      for (const side of [0, 1, 1, 0]) ran[side] += await runFor (clusters[side], windowMs);
    await sleep (PUBLISH_MS - windowMs * PAUSE_SHARE);
    const after = await totals ();
    blocks.push (after.map (({ ops, us }, side) =>
      ({ windows, rate: (ops - before[side].ops) / ran[side], us: (us - before[side].us) / (ops - before[side].ops) })));
    before = after;
  }
  return blocks;
}

export function reportBlocks (name, workload, blocks) {
  const report = { workload: name, windows: blocks[0][0].windows * blocks.length };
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

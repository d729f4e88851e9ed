// Where the processor time of an operation goes: perf samples the stacks, and stages.mjs assigns each to a stage.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readlinkSync } from "node:fs";
import { basename } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { sum } from "./cluster.mjs";
import { stageOf } from "./stages.mjs";

const SAMPLES_PER_S = 499, STACK_BYTES = 32768;
const output = (program, words, input) => execFileSync (program, words, { input, encoding: "utf8", stdio: "pipe", maxBuffer: 2 ** 29 });

function readSamples (data) {
  return output ("perf", ["script", "--input", data, "--no-inline", "--fields", "comm,pid,ip,dso"]).trim ().split ("\n\n").map (sample => {
    const [head, ...lines] = sample.split ("\n"), [, thread, pid] = head.match (/^\s*(.*?)\s+(\d+)\s*$/);
    return { thread, pid: Number (pid), frames: lines.map (line => line.match (/(\w+) \((.*)\)/).slice (1)) };
  });
}

/** For each sampled address of a program, the files and functions that were inlined there. */
function readSources (program, samples) {
  const addresses = [...new Set (samples.flatMap (({ frames }) => frames.filter (([, file]) => file === program).map (([address]) => address)))];
  const answers = output ("addr2line", ["--exe", program, "--addresses", "--functions", "--inlines"], addresses.join ("\n"));
  assert.ok (addresses.length === 0 || /\.c:\d/.test (answers), `${program} has no line tables; build it with -DCMAKE_C_FLAGS=-g1`);
  return new Map (answers.split (/^0x\w+\n/m).slice (1).map ((answer, i) =>
    [addresses[i], [...answer.matchAll (/(.*)\n(.*):.*\n/g)].map (([, name, file]) => `${file} ${name}`)]));
}

/** Each sample as its program's name and its stack. */
async function sampleStacks (cluster, seconds) {
  const data = `${cluster.dir}/perf.data`, programs = new Map (cluster.pids ().map (pid => [pid, readlinkSync (`/proc/${pid}/exe`)]));
  output ("perf", ["record", "--all-cpus", "--freq", SAMPLES_PER_S, "--call-graph", `dwarf,${STACK_BYTES}`, "--mmap-pages", "32M",
    "--no-buildid", "--output", data, "sleep", seconds]);
  await cluster.endLoads ();
  const samples = readSamples (data).filter (({ pid }) => programs.has (pid));
  const sources = new Map ([...new Set (programs.values ())].filter (program => /\/maitre(d|-gateway)$/.test (program))
    .map (program => [program, readSources (program, samples)]));
  return samples.map (({ thread, pid, frames }) => [basename (programs.get (pid)),
    [...frames.flatMap (([address, file]) => sources.get (file)?.get (address) ?? file), `thread ${thread}`]]);
}

/** Sampling slows the cluster, so it gives only the shares. The total is measured before it. */
export async function printBudget (name, cluster, workload, { seconds, warmup }) {
  const totals = async () => [performance.now () / 1000, cluster.processorUs (), await workload.count (cluster),
    await cluster.nodesMetric ("maitred_writes_total"), await cluster.nodesMetric ("maitred_batches_total")];
  cluster.signalLoads ("SIGCONT");
  await sleep (warmup * 1000);
  const before = await totals ();
  await sleep (seconds * 1000);
  const [elapsed, us, ops, writes, syncs] = (await totals ()).map ((after, i) => after - before[i]), counts = new Map ();
  for (const stage of (await sampleStacks (cluster, seconds)).map (sample => stageOf (...sample)))
    counts.set (stage, (counts.get (stage) ?? 0) + 1);
  const samples = sum ([...counts.values ()]);
  console.log (`${name}: ${Math.round (ops / elapsed)}/s, each with ${(writes / ops).toFixed (2)} writes and ` +
    `${(syncs / ops).toFixed (2)} syncs; ${samples} samples`);
  for (const [stage, count] of [...[...counts].sort ((a, b) => b[1] - a[1]), ["Total", samples]])
    console.log (`  ${stage.padEnd (40)}${(us / ops * count / samples).toFixed (1).padStart (9)} µs${(100 * count / samples).toFixed (0).padStart (5)} %`);
}

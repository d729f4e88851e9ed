// What the tests of restores share.
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import { promisify } from "node:util";
import { until } from "../worker/rig.mjs";

const { BIN: bin, ROOT: root, CLUSTER: cluster, PORT: port } = process.env;
export const { ARCHIVE: archive, BATS_TEST_TMPDIR: scratch } = process.env;
const run = async (program, ...words) => (await promisify (execFile) (program, words)).stdout;
export const script = (...words) => run (`${root}/scripts/cluster`, ...words, "--dir", cluster, "--bin", bin);
export const maitre = (...words) => run (`${bin}/maitre`, ...words);
export const snapshot = async (...words) => JSON.parse (await maitre ("snapshot", ...words, "--json"));

/** A whole second after everything so far, once the archive has it. */
export async function next_second () {
  const time = new Date (Math.ceil (Date.now () / 1000) * 1000 + 1000);
  await until (async () => new Date ((await snapshot ("list", archive)).periods.at (-1).until) >= time, "the archive");
  return time.toISOString ();
}

export async function restore (backup, nodes = 1) {
  await script ("down", "--purge");
  await run (`${bin}/maitred`, "create-cluster", "--dir", cluster, "--nodes", String (nodes), "--port", port, "--shards", "8");
  for (let node = 1; node <= nodes; node++)
    await snapshot ("restore", backup, "--config", `${cluster}/node-${node}.conf`);
  await script ("up", "--nodes", String (nodes));
  process.env.MAITRE_TOKEN = readFileSync (`${cluster}/admin.token`, "utf8").trim ();
}

// A cluster of one build, the programs that load it, and what they have done and used so far.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { existsSync, mkdirSync, readFileSync, readdirSync, rmSync } from "node:fs";
import { get } from "node:http";
import { text } from "node:stream/consumers";
import { setTimeout as sleep } from "node:timers/promises";
import { fileURLToPath } from "node:url";

const SCRIPT = fileURLToPath (new URL ("../../../scripts/cluster", import.meta.url));
const METRICS_PORTS = 300, GATEWAY_PORT = 400, RESUME_MS = 200, END_PATIENCE_MS = 30000;
const running = new Set ();

process.on ("exit", () => running.forEach (cluster => cluster.remove ()));
for (const signal of ["SIGINT", "SIGTERM"]) process.on (signal, () => process.exit (130));

export const sum = numbers => numbers.reduce ((total, number) => total + number, 0);

async function metric (port, name) {
  const [answer] = await once (get (`http://127.0.0.1:${port}/metrics`, { agent: false }), "response");
  const line = (await text (answer)).split ("\n").find (candidate => candidate.startsWith (`${name} `));
  assert.ok (line, `this build has no metric ${name}`);
  return Number (line.slice (name.length));
}

const processorUs = pid => sum (readdirSync (`/proc/${pid}/task`).map (task =>
  parseInt (readFileSync (`/proc/${pid}/task/${task}/schedstat`, "utf8")))) / 1000;

export class Cluster {
  loads = [];

  constructor ({ bin, dir, port, nodes, options, gateway }) {
    Object.assign (this, { bin, dir, port, nodes, gateway, url: `http://127.0.0.1:${port + GATEWAY_PORT}` });
    mkdirSync (dir);
    running.add (this);
    this.script ("up", "--nodes", nodes, "--port", port, ...options);
    this.env = { ...process.env, MAITRE_CLUSTER: `${dir}/cluster/cluster.client`, MAITRE_URL: this.url,
      MAITRE_TOKEN: readFileSync (`${dir}/cluster/admin.token`, "utf8").trim () };
  }

  script (...words) {
    execFileSync (SCRIPT, [...words, "--dir", `${this.dir}/cluster`, "--bin", this.bin],
      { stdio: "pipe", encoding: "utf8", env: { ...process.env, MAITRED_GATEWAY: this.gateway ? "yes" : "no" } });
  }

  run (program, ...words) {
    return execFileSync (program, words, { cwd: this.dir, env: this.env, encoding: "utf8" });
  }

  /** Starts a program that runs until SIGINT. `check` gets what it has printed by then. */
  load (check, program, ...words) {
    const child = spawn (program, words, { cwd: this.dir, env: this.env, stdio: ["ignore", "pipe", "inherit"] });
    this.loads.push ({ child, check, output: text (child.stdout) });
  }

  signalLoads (signal) {
    for (const { child } of this.loads) assert.ok (child.kill (signal), `${child.spawnfile} has ended early`);
  }

  async endLoads () {
    this.signalLoads ("SIGCONT");
    await sleep (RESUME_MS); // wrk sleeps on unless its first thread takes the signal, which it cannot while it is resuming
    this.signalLoads ("SIGINT");
    const timer = setTimeout (() => assert.fail ("a load did not end"), END_PATIENCE_MS);
    for (const { check, output } of this.loads) check (await output);
    clearTimeout (timer);
    this.loads = [];
  }

  /** Of the nodes, the gateway and the loads. */
  pids () {
    const names = [...Array.from ({ length: this.nodes }, (_, i) => `node-${i + 1}`), ...this.gateway ? ["gateway"] : []];
    return [...names.map (name => parseInt (readFileSync (`${this.dir}/cluster/${name}.pid`, "utf8"))),
      ...this.loads.map (({ child }) => child.pid)];
  }

  processorUs () {
    return sum (this.pids ().map (processorUs));
  }

  async nodesMetric (name) {
    return sum (await Promise.all (Array.from ({ length: this.nodes }, (_, i) => metric (this.port + METRICS_PORTS + i + 1, name))));
  }

  /** How many requests of the kind "read" or "write" were answered. Nodes publish this every 100 ms. */
  answered (kind) {
    return this.gateway ? metric (this.port + GATEWAY_PORT, `maitre_gateway_request_duration_seconds_count{kind="${kind}"}`) :
      this.nodesMetric (`maitred_call_duration_seconds_count{kind="${kind}"}`);
  }

  remove () {
    running.delete (this);
    for (const { child } of this.loads) child.kill ("SIGKILL");
    if (existsSync (`${this.dir}/cluster`)) this.script ("down", "--purge");
    rmSync (this.dir, { recursive: true });
  }
}

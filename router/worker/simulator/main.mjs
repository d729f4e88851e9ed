// Runs the Stripe simulator for demonstrations. `scripts/cluster up --demo-cards` starts it.
import { existsSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { Simulator } from "./simulator.mjs";

/** @typedef {import("./account.mjs").State} State */

const usage = `usage: node main.mjs --key-file FILE [--port PORT] [--state FILE]
                     [--pid-file FILE]

Simulates Stripe on 127.0.0.1 and prints its URL. No money moves.

  --key-file FILE  file with the secret key that clients must send
  --port PORT      the port to listen on (default: any free one)
  --state FILE     keep the payments in FILE (default: only in memory)
  --pid-file FILE  write the process id to FILE after starting`;

/** @type {(simulator: Simulator, file: string) => void} */
function keep_state (simulator, file) {
  /** @type {{own: State, connected: [string, State][]}} */
  const saved = existsSync (file) ? JSON.parse (readFileSync (file, "utf8")) : { own: simulator.own.state, connected: [] };
  let written = "";
  simulator.own.state = saved.own;
  for (const [id, state] of saved.connected)
    simulator.connect (id, state);
  const save = () => {
    const connected = [...simulator.connected].map (([id, account]) => [id, account.state]);
    const text = JSON.stringify ({ own: simulator.own.state, connected });
    if (text === written)
      return;
    writeFileSync (`${file}.new`, written = text);
    renameSync (`${file}.new`, file);
  };
  simulator.server.on ("request", (_, response) => response.on ("close", save));
}

try {
  const text = /** @type {const} */ ({ type: "string" });
  const { values } = parseArgs ({ options: { "key-file": text, port: text, state: text, "pid-file": text,
    help: { type: "boolean" } } });
  if (values.help || !values["key-file"]) {
    console.log (usage);
    process.exit (values.help ? 0 : 2);
  }
  const simulator = new Simulator (readFileSync (values["key-file"], "utf8").trim ());
  simulator.connects_all = true;
  if (values.state)
    keep_state (simulator, values.state);
  await simulator.listen (Number (values.port ?? 0));
  if (values["pid-file"])
    writeFileSync (values["pid-file"], `${process.pid}\n`);
  console.log (simulator.url);
} catch (error) {
  console.error (`error: ${error instanceof Error ? error.message : error}`);
  process.exit (1);
}

// Programs that a test starts once and asks many times. They end with the test, when their input closes.
import { spawn } from "node:child_process";
import { readFileSync } from "node:fs";
import { createInterface } from "node:readline";

/** Returns a function that writes to the program, and resolves to its next line of JSON. */
export function coprocess (program, ...words) {
  const child = spawn (program, words, { stdio: ["pipe", "pipe", "inherit"] });
  const lines = createInterface ({ input: child.stdout })[Symbol.asyncIterator] ();
  let waiting = 0;
  for (const handle of [child, child.stdin, child.stdout]) handle.unref ();
  return async input => {
    waiting++;
    child.stdout.ref ();
    child.stdin.write (input);
    const { value, done } = await lines.next ();
    if (done) throw new Error (`${program} ended without an answer to: ${input}`);
    if (--waiting === 0) child.stdout.unref ();
    return JSON.parse (value);
  };
}

const connections = {}; // by the text of the client file, which a restore changes

/** The reply of a method, or { error }. Concurrent calls use separate connections. */
export async function jsonCall (token, method, request) {
  const idle = connections[readFileSync (process.env.MAITRE_CLUSTER, "utf8")] ??= [];
  const ask = idle.pop () ?? coprocess (`${process.env.BIN}/tools/json_calls`);
  const reply = await ask (`${JSON.stringify ([token, method, request])}\n`);
  idle.push (ask);
  return reply;
}

// Checks recorded requests and answers against the types of npm's `stripe`, with the TypeScript compiler.
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { operations } from "../../../router/worker/simulator/operations.mjs";

const folder = `${process.env.BIN}/npm`;
const ts = createRequire (`${folder}/`) ("typescript");

export const published_version = /'(\d{4}-[^']+)'/.exec (readFileSync (`${folder}/node_modules/stripe/cjs/apiVersion.js`, "utf8"))[1];

/** One declaration for each distinct shape: ids, amounts and times do not matter to a type. */
function declarations (calls) {
  const lines = new Map ();
  const add = (type, value) => {
    const text = JSON.stringify (value);
    lines.set (type + text.replace (/[0-9a-f]{24,}|\d+/g, "0"), `void (${text} satisfies Stripe.${type});`);
  };
  for (const { operation, params, status, body } of calls) {
    const [request, result] = operations[operation].types;
    add (request, params);
    if (status === 200 && body.object === "list")
      for (const one of [[], ...body.data.map (object => [object])])
        add (result, { ...body, data: one });
    else if (status === 200)
      add (result, body);
  }
  return [...lines.values ()];
}

/** The compiler's complaints, each with the start of its line. */
export function type_errors (calls) {
  const file = `${folder}/recorded.mts`, source = ["import type Stripe from 'stripe';", ...declarations (calls)].join ("\n");
  const settings = { strict: true, noEmit: true, skipLibCheck: true, types: [], lib: ["lib.es2022.d.ts"],
    module: ts.ModuleKind.NodeNext };
  const host = ts.createCompilerHost (settings), read = host.readFile;
  // The package lets most enumerations take any other string as well. Here only the listed values count.
  host.readFile = name => name === file ? source : read (name)?.replaceAll (" | OtherString", "");
  const program = ts.createProgram ([file], settings, host);
  return ts.getPreEmitDiagnostics (program, program.getSourceFile (file)).map (one =>
    `${ts.flattenDiagnosticMessageText (one.messageText, "\n").slice (-600)} at ${source.slice (one.start, one.start + 80)}`);
}

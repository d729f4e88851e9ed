// Finds the reason codes that a page can meet and that have no sentence. The routes that a source calls lead to
// methods in the schemas, and each method lists its codes there. The manual lists those that any call can have.
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { sourceFiles, staffSource } from "./translations.ts";

/** A sentence for more of the methods' codes than this is a catch-all, which explains none of them. */
const CODES_PER_SENTENCE_MAX = 6;
const IMPORT_CODE = "BAD_SPREADSHEET"; // the gateway has this route itself, so no schema lists it
const CODE = /\b[A-Z][A-Z_]{2,}\b/g;

const read = (...path: string[]) => readFileSync(join(...path), "utf8");
const codesIn = (text = ""): string[] => text.match(CODE) ?? [];

/** The codes in the first column of the table below a heading of reasons.md. */
function codesUnder(manual: string, heading: string): string[] {
  const section = manual.split("\n## ").find(text => text.startsWith(heading));
  if (!section) throw new Error(`reasons.md has no heading "${heading}"`);
  return Array.from(section.matchAll(/^\| ([^|]+)/gm), ([, cell]) => codesIn(cell)).flat();
}

interface Api {
  routes: { verb: string; path: string; codes: string[] }[];
  /** The codes that no method lists, because any request can be refused with them. */
  general: string[];
  /** The codes of prices and restrictions, which the methods name only as a whole, and of imports. Staff can meet all. */
  unlisted: string[];
}

function readApi(root: string): Api {
  const schemas = readdirSync(join(root, "schemas"))
    .filter(name => name.endsWith(".cddl"))
    .map(name => read(root, "schemas", name))
    .join("\n");
  const reasons = read(root, "client/manual/reference/reasons.md");
  const calls = read(root, "client/manual/reference/calls.md");
  const group = (name: string) => codesIn(new RegExp(`\\*\\*${name}\\*\\*([^]*?)\\n(?! )`).exec(calls)?.[1]);
  const groups = {
    "item codes": [...group("item codes"), ...codesIn(/item codes also include(.*)/.exec(calls)?.[1])],
    "state codes": [...group("state codes"), ...codesUnder(reasons, "The stage of a reservation")],
  };
  const comments = new Map(
    Array.from(schemas.matchAll(/^method-\S+ = \[ "([^"]+)".*; reasons:(.*)/gm), ([, name, text = ""]) => [name, text]),
  );
  const codesOf = (method: string): string[] => {
    const comment = comments.get(method) ?? "";
    return [
      ...codesIn(comment),
      ...Object.entries(groups).flatMap(([name, codes]) => (comment.includes(name) ? codes : [])),
      ...(comment.match(/\b[a-z]+\.[A-Z]\w+/g) ?? []).flatMap(codesOf), // "as auth.Login"
    ];
  };
  return {
    routes: Array.from(
      schemas.matchAll(/^web-\S+ = \[ "(\w+) ([^"]+)", "([^"]+)"/gm),
      ([, verb = "", path = "", method = ""]) => ({ verb: verb.toLowerCase(), path, codes: codesOf(method) }),
    ),
    general: ["General reason codes", "Codes from the gateway"]
      .flatMap(heading => codesUnder(reasons, heading))
      .filter(code => code !== IMPORT_CODE),
    unlisted: [IMPORT_CODE, ...codesUnder(reasons, "Reservations"), ...codesUnder(reasons, "Prices")],
  };
}

/** A call whose verb is not beside its path counts for every verb, and a `${part}` of a path for every value. */
function codesMetIn(source: string, { routes }: Api): string[] {
  const calls = source.matchAll(/(?:(\w+)(?:\(|",)\s*)?(?<!src=\{)["`](\/v1\/[^"`]*)["`]/g);
  return Array.from(calls, ([, before = "", called = ""]) => {
    const verb = /^(read|apiUrl)/.test(before) ? "get" : before === "ask" ? "post" : before;
    const isKnown = routes.some(route => route.verb === verb);
    const pattern = new RegExp(`^${called.replace(/\$\{.*?\}/g, "[^/]+").replace(/[{}.]/g, "\\$&")}$`);
    return routes.filter(route => pattern.test(route.path) && (!isKnown || route.verb === verb));
  }).flatMap(found => found.flatMap(({ codes }) => codes));
}

/** The entries `CODE: ...` of a file's tables, each with the first message that it has or the function that it names. */
function sentencesIn(source: string): Map<string, string> {
  const entries = source.matchAll(/^ {2}([A-Z][A-Z_]+): (.*(?:\n {3}.*)*)/gm);
  return new Map(
    Array.from(entries, ([, code = "", body = ""]): [string, string] => [
      code,
      (/\bt\(\s*("[^"]+")/.exec(body) ?? /^(\w+),$/.exec(body))?.[1] ?? "",
    ]).filter(([, sentence]) => sentence),
  );
}

/** One line for each code without a sentence for its reader, and for each catch-all. `root` is the repository's. */
export function refusalFaults(folder: string, root: string): string[] {
  const api = readApi(root);
  const forGuests = sentencesIn(read(folder, "ui/refusals.ts"));
  const forStaff = new Map([...forGuests, ...sentencesIn(read(folder, "ui/staff-refusals.ts"))]);
  const faults = new Map<string, string>();
  const served = new Map<string, Set<string>>();
  for (const code of api.general)
    if (!forGuests.has(code)) faults.set(code, `ui/refusals.ts: no sentence for ${code}, which any page can meet`);
  for (const code of api.unlisted)
    if (!forStaff.has(code)) faults.set(code, `ui/staff-refusals.ts: no sentence for ${code}`);
  for (const file of sourceFiles(folder)) {
    const name = relative(folder, file);
    if (name.startsWith("admin/")) continue;
    const [known, table] = staffSource.test(name) ? [forStaff, "staff-refusals"] : [forGuests, "refusals"];
    for (const code of codesMetIn(read(file), api)) {
      const sentence = known.get(code);
      if (!sentence) faults.set(table + code, `ui/${table}.ts: no sentence for ${code}, which ${name} can meet`);
      else if (!api.general.includes(code)) served.set(sentence, (served.get(sentence) ?? new Set<string>()).add(code));
    }
  }
  for (const [sentence, codes] of served)
    if (codes.size > CODES_PER_SENTENCE_MAX)
      faults.set(sentence, `${sentence} is a catch-all for ${[...codes].join(", ")}: say what happened in each case`);
  return [...faults.values()];
}

// A man page for every function of libmaitre, from the comments in its headers.
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { matches } from "./markdown.ts";

interface Entry {
  header: string;
  comment: string;
  prototypes: string[];
}

const comment = String.raw`/\*(?:[^*]|\*(?!/))*\*/\n`;
const roff = (text: string) => text.replaceAll("\\", "\\e").replaceAll("-", "\\-").replace(/^[.']/gm, "\\&$&");
const prose = (text: string) => text.replace(/\s*\*\/\s*$/, "").replace(/^(\/\*| \*) ?/gm, "");

/** The prototypes that a use of MAITRED_CALL or MAITRED_LIST declares. */
function expand(source: string, macro: string, values: string): string[] {
  const [, names = "", body = ""] = new RegExp(String.raw`#define ${macro}\((.*?)\)((?:.*\\\n)+)`).exec(source) ?? [];
  const value = (word: string) => values.split(", ")[names.split(", ").indexOf(word)] ?? word;
  return matches(body, /static inline ([^)]*\))/g).map(([text = ""]) =>
    text.replace(/\w+/g, value).replace(/##|\\/g, ""),
  );
}

function entriesOf(header: string, source: string): Entry[] {
  const declaration = String.raw`(?:MAITRE_API [^;]*;.*|MAITRED_(?:CALL|LIST) \(.*|static inline [^)]*\).*)\n`;
  const pattern = new RegExp(String.raw`^(${comment})?((?:typedef [^;]*;\n)?(?:${declaration})+)`, "gm");
  return matches(source, pattern).map(([above = "", text = ""]) => ({
    header,
    comment: [above, ...matches(text, /(\/\*.*\*\/)/g).flat()].map(prose).join("\n").trim(),
    prototypes: [
      ...matches(text, /(?:MAITRE_API|static inline)\s+(?:MAITRE_WARN_UNUSED )?([^)]*\))/g).flat(),
      ...matches(text, /(MAITRED_(?:CALL|LIST)) \((.*)\)/g).flatMap(([macro = "", values = ""]) =>
        expand(source, macro, values),
      ),
    ],
  }));
}

/** For the families of functions that share one comment at the top of their header. */
function usualPurpose(name: string, header: string): string {
  if (name.endsWith("_name")) return 'Returns the name of a value, or "unknown" for one that is newer than the header.';
  if (name.endsWith("_options_init")) return "Sets the options to their defaults.";
  return `See <${header}> in libmaitre(3).`;
}

function page({ header, comment, prototypes }: Entry, names: string[], types: Map<string, string>): string {
  const used = new Set(matches(prototypes.join(), /((?:struct|enum) (?!maitre_status)\w+)/g).flat());
  const definitions = [...used].flatMap(name => types.get(name) ?? []).join("\n\n");
  const description =
    comment.replace(/^who: (.*); touches: (.*)/m, "\nWho may call it: $1.\n\nData concerned: $2.").trim() ||
    usualPurpose(names[0] ?? "", header);
  const synopsis = prototypes.map(text => `${text.replace(/\s+/g, " ").replace(/([(,]) ?/g, "$1\n    ")};`);
  return [
    `.TH ${names[0]?.toUpperCase()} 3 "" libmaitre`,
    `.SH NAME\n${names.join(", ")} \\- ${roff(description.replace(/\s+/g, " ").replace(/\.( .*|$)/, ""))}`,
    `.SH SYNOPSIS\n.nf\n#include <${header}>\n\n${roff(synopsis.join("\n\n"))}\n.fi`,
    `.SH DESCRIPTION\n${roff(description)}`,
    ...(definitions ? [`.SH TYPES\n.nf\n${roff(definitions)}\n.fi`] : []),
    ".SH SEE ALSO\n.BR libmaitre (3)\n",
  ].join("\n");
}

/** `generated` is the folder of a build that has maitred.h. */
export function writeManPages(folder: string, generated: string) {
  const read = (folder: string) =>
    readdirSync(folder).map(name => ({ name, source: readFileSync(`${folder}/${name}`, "utf8") }));
  const parts = read(`${generated}/maitred`).map(({ source }) => source);
  const whole = readFileSync(`${generated}/maitred.h`, "utf8") + parts.join("");
  const headers = [...read("client/include"), { name: "maitred.h", source: whole }];
  const definitions = headers.flatMap(({ source }) =>
    matches(source.replaceAll(" MAITRE_OPEN {", " {"), /^(((?:struct|enum) \w+) \{\n[^]*?^\};)/gm),
  );
  const types = new Map(definitions.map(([text = "", name = ""]) => [name, text]));
  let overview = '.TH LIBMAITRE 3 "" libmaitre\n.SH NAME\nlibmaitre \\- the C client library of maitred\n';
  rmSync(folder, { recursive: true, force: true });
  mkdirSync(folder, { recursive: true });
  for (const { name, source } of headers) {
    overview += `.SH <${name}>\n${roff(prose(new RegExp(comment).exec(source)?.[0] ?? ""))}\n`;
    for (const entry of entriesOf(name, source)) {
      const names = entry.prototypes.map(text => /(\w+) \(/.exec(text)?.[1] ?? "");
      const [first, ...others] = names;
      writeFileSync(`${folder}/${first}.3`, page(entry, names, types));
      for (const other of others) writeFileSync(`${folder}/${other}.3`, `.so man3/${first}.3\n`);
    }
  }
  writeFileSync(`${folder}/libmaitre.3`, overview);
}

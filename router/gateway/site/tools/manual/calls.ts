// The reference of calls and their data types, from the schemas.
import { readdirSync, readFileSync } from "node:fs";
import { anchor, code, matches, table, type Reference } from "./markdown.ts";

interface Rule {
  name: string;
  file: string;
  body: string;
  above: string;
  beside: string;
}

const rulePattern = /^((?:;.*\n)*)([\w-]+) = (\{ *\}|\{[^]*?^\}|&\([^)]*\)|[^;\n]*) *(?:; (.*))?/gm;
const rules = new Map<string, Rule>(
  readdirSync("schemas")
    .filter(file => file.endsWith(".cddl"))
    .flatMap(file =>
      matches(readFileSync(`schemas/${file}`, "utf8"), rulePattern).map(
        ([comment = "", name = "", body = "", beside = ""]): [string, Rule] => {
          const above = comment.replace(/^; ?(----.*)?/gm, "").trim();
          return [name, { name, file: file.replace(".cddl", ""), body: body.trim(), above, beside }];
        },
      ),
    ),
);

const named = (prefix: string) => [...rules.values()].filter(({ name }) => name.startsWith(prefix));

/** The address of each call's reference, from the root of the manual. */
export const callAddresses = new Map(
  named("method-")
    .flatMap(({ body }) => matches(body, /^\[ *"((\w+)\.\w+)"/g))
    .map(([name = "", service]) => [name, `reference/calls/${service}.html#${anchor(name)}`]),
);

/** Describes a type with its limits. The maps that it links to are added to `linked`. */
function typeText(type: string, linked: Set<Rule>): string {
  const rule = rules.get(type);
  if (rule?.body.startsWith("{")) {
    linked.add(rule);
    return `[${type}](../types/${rule.file}.md#${type})`;
  }
  if (rule) return typeText(rule.body, linked);
  const [, least, most, element] = /^\[ *(\d+)\*(\d+) (.*?) *\]$/.exec(type) ?? [];
  if (element) return `list of ${least} to ${most}: ${typeText(element, linked)}`;
  if (type.startsWith("&("))
    return matches(type, /([\w-]+): \d/g)
      .flat()
      .map(code)
      .join(", ");
  if (type.includes(" .bits ")) return `set of ${typeText(type.replace(/.* /, ""), linked)}`;
  return type
    .replace(/^bstr \.size 16$/, "id")
    .replace(/^tstr \.size \(?([\d.]+)\)?/, "text of $1 bytes")
    .replace(/^bstr \.size \(?([\d.]+)\)?/, "$1 bytes")
    .replace("..", " to ");
}

function fields(name: string, linked: Set<Rule>): string {
  const rule = rules.get(name);
  if (!rule) throw new Error(`the schemas have no type ${name}`);
  const rows = matches(rule.body, /^ *(\? )?&\((\w+): \d+\) => ([^;\n]*?)( \.feature [^;\n]*?)?,? *(?:; (.*))?$/gm);
  if (rows.length !== rule.body.split(") =>").length - 1) throw new Error(`cannot read all fields of ${name}`);
  const shown = rows.flatMap(([optional, field = "", type = "", feature = "", meaning = ""]) =>
    feature.includes("stored-only")
      ? []
      : [[code(field) + (optional ? "" : " (required)"), typeText(type, linked), meaning]],
  );
  return shown.length > 0 ? table(["Field", "Type and limits", "Meaning"], shown) : "It has no fields.\n";
}

function call({ body, above, beside }: Rule, linked: Set<Rule>) {
  const [name = "", , request = "", reply = ""] = body.replace(/[[" ]/g, "").split(",");
  const [, comment, who, touches] = /^([^]*)who: (.*); touches: (.*)/.exec(above) ?? [];
  if (!who) throw new Error(`${name} does not say who may call it`);
  const routes = named("web-").filter(route => route.body.includes(`"${name}"`));
  const purpose = /purpose: (.*?)(; reasons|$)/.exec(beside)?.[1]?.concat(".") ?? comment;
  const reasons = /reasons: (.*)/.exec(beside)?.[1]?.replace(/\b[A-Z][A-Z_]+\b/g, "[$&](../reasons.md#$&)");
  const text = [
    `## ${name}\n\n${purpose}\n`,
    ...routes.map(route => `- ${code(route.body.split('"')[1] ?? "")}: ${route.above}`),
    `- **Who may call it:** ${who}\n- **Data concerned:** ${touches}`,
    ...(reasons ? [`- **Reason codes:** ${reasons}`] : []),
    `- **Reply:** ${typeText(reply, linked)}\n\nThe request:\n\n${fields(request, linked)}`,
  ].join("\n");
  return { name, service: name.replace(/\..*/, ""), text };
}

export function calls(): Reference {
  const linked = new Set<Rule>();
  const all = named("method-")
    .filter(({ body }) => body.startsWith("["))
    .map(rule => call(rule, linked));
  const pages: Record<string, string> = {};
  const append = (path: string, title: string, text: string) => {
    const note = "Some fields have [other names and formats over HTTP](../../developers/http.md#data-formats).";
    pages[path] = `${pages[path] ?? `# ${title}\n\n${note}\n`}\n${text}`;
  };
  for (const { service, text } of all) append(`calls/${service}.md`, `Calls: ${service}`, text);
  // The loop also visits the types that it adds.
  for (const { name, file, above } of linked)
    append(`types/${file}.md`, `Data types: ${file}`, `## ${name}\n\n${above}\n\n${fields(name, linked)}`);
  const rows = [...new Set(all.map(({ service }) => service))].sort().map(service => [
    code(service),
    all
      .filter(one => one.service === service)
      .map(({ name }) => `[${name.slice(service.length + 1)}](calls/${service}.md#${anchor(name)})`)
      .join(", "),
  ]);
  return { text: table(["Service", "Calls"], rows), pages };
}

// The references of commands, settings, metrics and alerts.
import { execFileSync } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { code, matches, table, type Reference } from "./markdown.ts";

const programs = [
  ...["gateway", "worker", "sandbox", "wedding"].map(name => `maitre-${name}`),
  "maitred",
  ...["--new", "create-cluster", "join", "service-key", "snapshot", "verify", "retire"].map(word => `maitred ${word}`),
];

const read = (path: string) => readFileSync(path, "utf8");
const run = (program: string, ...words: string[]) => execFileSync(program, words, { encoding: "utf8" });
const fenced = (text: string) => `~~~text\n${text.trim()}\n~~~\n`;
const fromRoff = (text: string) =>
  text.replace(/\\(-|&|e|\(aq)/g, (_, name: string) => ({ "-": "-", e: "\\", "(aq": "'" })[name] ?? "");

/** The help of the programs in the build folder. The site can be built before them, so any may be missing. */
export function commands(bin: string): Reference {
  const helps = existsSync(`${bin}/maitre`)
    ? matches(fromRoff(run(`${bin}/maitre`, "manual")), /^\.S[HS] "?(.*?)"?\n\.in 0\n\.nf\n([^]*?)^\.fi/gm)
    : [];
  for (const command of programs) {
    const [name, ...words] = command.split(" ");
    if (existsSync(`${bin}/${name}`)) helps.push([command, run(`${bin}/${name}`, ...words, "--help")]);
  }
  helps.push(["maitred setup", run("scripts/packaging/setup/setup", "--help")]);
  const pages: Record<string, string> = {};
  let text = "";
  for (const [heading = "", help = ""] of helps) {
    const name = heading === "DESCRIPTION" ? "maitre" : heading;
    const group = name.split(" ").slice(0, 2).join(" ");
    const path = `commands/${group.replace(" ", "_")}.md`;
    if (!pages[path]) text += `- [${group}](${path})\n`;
    pages[path] = `${pages[path] ?? `# ${group}\n`}\n${name === group ? "" : `## ${name}\n\n`}${fenced(help)}`;
  }
  return { text, pages };
}

export function settings(): Reference {
  const source = read("node/core/node_config.c");
  const list = /known_keys\[\] = \{([^]*?)\};/.exec(source)?.[1] ?? "";
  const ranges = matches(source, /read_number \(&?reader, "([\w/]+)", 0, (\d+), ([\d *]+)\)/g);
  const rows = matches(list, /\/\* ([^]*?) \*\/((?:\s*"[\w/]+",?)+)/g).map(([comment = "", names = ""]) => {
    const keys = matches(names, /"(.*?)"/g).flat();
    const [, least, most] = ranges.find(([key]) => key === keys[0]) ?? [];
    const range = most ? `${least} to ${most.split("*").reduce((product, factor) => product * Number(factor), 1)}` : "";
    return [keys.map(code).join(", "), range, comment.replace(/\n +\*/g, "")];
  });
  return { text: table(["Setting", "Range", "Meaning"], rows) };
}

function metricsOf(prefix: string, ...files: string[]): string {
  const source = [...files, "router/metrics/metrics_page.c"]
    .map(read)
    .join("")
    .replace(/"\s*\n\s*"/g, "");
  const declared = matches(source, /"(\w+)",\s+"(counter|gauge|histogram)",\s+"(.*?)"/g);
  const printed = matches(source, /# HELP (\w+) (.*?)\\n# TYPE \1 (\w+)/g);
  const rows = [
    ...declared.map(([name = "", type = "", help = ""]) => [code(prefix + name), type, help]),
    ...printed.map(([name = "", help = "", type = ""]) => [code(name), type, help]),
  ];
  return table(["Metric", "Type", "Meaning"], rows);
}

export function metrics(): Reference {
  const rules = read("scripts/monitoring/alerts.yml");
  const alerts = matches(rules, /(?:# (.*)\n +)?- alert: (\w+)[^]*?severity: (\w+)/g).map(
    ([cause, name = "", severity = ""]) => {
      if (!cause) throw new Error(`the alert ${name} has no comment`);
      return [code(name), severity, cause];
    },
  );
  const sections = [
    "## Alerts",
    table(["Alert", "Severity", "Fires when"], alerts),
    "## Metrics of a node",
    metricsOf("maitred_", "node/engine/metrics.c", "node/engine/slow_calls.c"),
    "## Metrics of a gateway",
    metricsOf("maitre_gateway_", "router/gateway/server/metrics.c"),
    "## Metrics of a worker",
    metricsOf("maitre_worker_", "router/worker/monitor.c"),
  ];
  return { text: sections.join("\n\n") };
}

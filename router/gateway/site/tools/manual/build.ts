// Builds client/manual into BUILD/manual, and libmaitre's man pages into BUILD/man3. It runs in the repository's root.
import { copyFileSync, existsSync } from "node:fs";
import { dirname, join } from "node:path";
import { build } from "esbuild";
import Metalsmith from "metalsmith";
import { calls } from "./calls.ts";
import { writeManPages } from "./man.ts";
import { matches, type Reference } from "./markdown.ts";
import { layout, renderPage, sectionsOf } from "./page.ts";
import { commands, metrics, settings } from "./programs.ts";

const [bin = "", packages = ""] = process.argv.slice(2);
const output = join(bin, "manual");
const generators: Record<string, (bin: string) => Reference> = { calls, commands, metrics, settings };

const file = (text: string) => ({ contents: Buffer.from(text) });
const texts = (files: Metalsmith.Files, suffix: string) =>
  Object.entries(files).flatMap(([path, { contents }]) =>
    path.endsWith(suffix) ? [{ path, text: String(contents) }] : [],
  );
const contentsOf = (files: Metalsmith.Files) => String(files["README.md"]?.contents);

function complain(fault: string) {
  console.error(`manual: ${fault}`);
  process.exitCode = 1;
}

function checkContents(files: Metalsmith.Files) {
  for (const { path } of texts(files, ".md"))
    if (path !== "README.md" && !contentsOf(files).includes(`](${path})\n`))
      complain(`README.md does not list ${path}`);
}

function generateReferences(files: Metalsmith.Files) {
  for (const { path, text } of texts(files, ".md")) {
    const [marker, name = ""] = /^<!-- generated: (\w+) -->$/m.exec(text) ?? [];
    if (!marker) continue;
    const reference = generators[name]?.(bin);
    if (!reference) throw new Error(`${path}: there is no generator ${name}`);
    files[path] = file(text.replace(marker, () => reference.text));
    for (const [page, markdown] of Object.entries(reference.pages ?? {}))
      files[join(dirname(path), page)] = file(markdown);
  }
}

function render(files: Metalsmith.Files) {
  const contents = contentsOf(files);
  const sections = texts(files, ".md").flatMap(({ path, text }) => {
    const page = renderPage(path, text);
    delete files[path];
    files[page.path] = file(layout(page, contents));
    return path === "README.md" ? [] : sectionsOf(page);
  });
  // A script, because a page that was opened from a file cannot fetch JSON.
  files["sections.js"] = file(`window.manualSections = ${JSON.stringify(sections)};`);
}

function checkLinks(files: Metalsmith.Files) {
  const pages = texts(files, ".html");
  const anchors = new Set(
    pages.flatMap(({ path, text }) => matches(text, / id="(.*?)"/g).map(([id]) => `${path}#${id}`)),
  );
  for (const { path, text } of pages) {
    for (const [link = ""] of matches(text, /<(?:a href="(?!https?:|mailto:)|img src=")(.*?)"/g)) {
      const target = link.startsWith("#") ? path + link : join(dirname(path), link);
      if (!(target in files) && !anchors.has(target)) complain(`${path}: the link ${link} leads nowhere`);
    }
  }
}

await Metalsmith(process.cwd())
  .source("client/manual")
  .destination(output)
  .frontmatter(false)
  .use([checkContents, generateReferences, render, checkLinks])
  .build();
await build({
  entryPoints: ["router/gateway/site/src/help/search.ts"],
  nodePaths: [packages],
  outdir: output,
  bundle: true,
  minify: true,
  target: "es2022",
  logLevel: "warning",
});
copyFileSync("router/gateway/site/public/icon.svg", join(output, "icon.svg"));
const generated = join(bin, "schemas/generated");
if (existsSync(generated)) writeManPages(join(bin, "man3"), generated);

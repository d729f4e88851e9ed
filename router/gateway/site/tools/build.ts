// Bundles the site. scripts/site runs it with three folders: the sources, the npm packages and the output.
import { createHash } from "node:crypto";
import { cpSync, readFileSync, realpathSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { build, type BuildOptions, type Metafile } from "esbuild";
import { refusalFaults } from "./refusals.ts";
import { sharedCode } from "./shared-code.ts";
import { guestMessages, languages, readTranslations, translationFaults } from "./translations.ts";

const [source = "", packages = "", output = "", option] = process.argv.slice(2);
const assets = "/assets/immutable"; // the gateway lets browsers keep these files for a year
const main = "src/main.tsx";
const translations = Object.entries(readTranslations(join(source, "src")));

const forGuests = guestMessages(join(source, "src"));
const audiences = { all: translations, guest: translations.filter(([message]) => forGuests.has(message)) };

const catalogues = languages.flatMap(language =>
  Object.entries(audiences).map(([audience, entries]) => {
    const name = `${language}-${audience}`;
    const text = JSON.stringify(Object.fromEntries(entries.map(([message, all]) => [message, all[language]])));
    const hash = createHash("sha256").update(text).digest("hex").slice(0, 8);
    return { name, text, url: `${assets}/${name}-${hash}.json` };
  }),
);

function entryOf({ outputs }: Metafile) {
  const entry = Object.entries(outputs).find(([, file]) => file.entryPoint === main);
  if (!entry) throw new Error("the bundle has no entry point");
  return entry;
}

/** The tags that load the entry point, with its styles and the code that all pages share. */
function assetTags(metafile: Metafile, styles: string): string {
  const [script] = entryOf(metafile);
  const pages = Object.values(metafile.outputs).filter(({ entryPoint }) => entryPoint?.startsWith("page:"));
  const shared = Object.keys(metafile.outputs).filter(file =>
    pages.every(({ imports }) => imports.some(({ path }) => basename(path) === basename(file))),
  );
  const url = (path: string) => `${assets}/${basename(path)}`;
  return [
    `<link rel="stylesheet" href="${url(styles)}" />`,
    ...shared.map(path => `<link rel="modulepreload" href="${url(path)}" />`),
    `<script type="module" src="${url(script)}"></script>`,
  ].join("");
}

const options = {
  absWorkingDir: source,
  entryPoints: [main],
  nodePaths: [packages],
  outdir: output + assets,
  publicPath: assets,
  entryNames: "[name]-[hash]",
  loader: { ".webp": "file", ".png": "file" },
  define: { CATALOGUES: JSON.stringify(Object.fromEntries(catalogues.map(({ name, url }) => [name, url]))) },
  bundle: true,
  splitting: true,
  minify: true,
  metafile: true,
  format: "esm",
  target: "es2022",
  logLevel: "warning",
} satisfies BuildOptions;
const fail = () => process.exit(1); // esbuild has printed the errors

// The first build shows what the pages share. It also gives the styles, whose order the second one would change.
const plain = await build({ ...options, write: false }).catch(fail);
const styles = basename(entryOf(plain.metafile)[1].cssBundle ?? "");
const { metafile } = await build({
  ...options,
  loader: { ...options.loader, ".css": "empty" },
  plugins: [sharedCode(plain.metafile, realpathSync(source), main)],
}).catch(fail);
for (const { path, contents } of plain.outputFiles) if (basename(path) === styles) writeFileSync(path, contents);

for (const { url, text } of catalogues) writeFileSync(output + url, text);
cpSync(join(source, "public"), output, { recursive: true });
const index = readFileSync(join(source, "index.html"), "utf8");
writeFileSync(join(output, "index.html"), index.replace("<!--assets-->", assetTags(metafile, styles)));

if (option === "--check") {
  const folder = join(source, "src");
  const faults = [...translationFaults(folder), ...refusalFaults(folder, join(source, "../../.."))];
  for (const fault of faults) console.error(fault);
  process.exitCode = faults.length > 0 ? 1 : 0;
}

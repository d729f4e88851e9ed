// Bundles the site. scripts/site runs it with three folders: the sources, the npm packages and the output.
import { createHash } from "node:crypto";
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { basename, join } from "node:path";
import { build, type Metafile } from "esbuild";
import { guestMessages, languages, readTranslations, translationFaults } from "./translations.ts";

const [source = "", packages = "", output = "", option] = process.argv.slice(2);
const assets = "/assets/immutable"; // the gateway lets browsers keep these files for a year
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

/** The tags that load the entry point, with its styles and everything that it imports at once. */
function assetTags({ outputs }: Metafile): string {
  const entry = Object.entries(outputs).find(([, file]) => file.entryPoint === "src/main.tsx");
  if (!entry) throw new Error("the bundle has no entry point");
  const [script, { cssBundle = "", imports }] = entry;
  const url = (path: string) => `${assets}/${basename(path)}`;
  return [
    `<link rel="stylesheet" href="${url(cssBundle)}" />`,
    ...imports
      .filter(({ kind }) => kind === "import-statement")
      .map(({ path }) => `<link rel="modulepreload" href="${url(path)}" />`),
    `<script type="module" src="${url(script)}"></script>`,
  ].join("");
}

const { metafile } = await build({
  absWorkingDir: source,
  entryPoints: ["src/main.tsx"],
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
}).catch(() => process.exit(1)); // esbuild has printed the errors

for (const { url, text } of catalogues) writeFileSync(output + url, text);
cpSync(join(source, "public"), output, { recursive: true });
const index = readFileSync(join(source, "index.html"), "utf8");
writeFileSync(join(output, "index.html"), index.replace("<!--assets-->", assetTags(metafile)));

if (option === "--check") {
  const faults = translationFaults(join(source, "src"));
  for (const fault of faults) console.error(fault);
  process.exitCode = faults.length > 0 ? 1 : 0;
}

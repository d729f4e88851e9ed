// esbuild makes a file for each set of pages that share some code, and a page would load fifty of them. Code that several
// pages share is therefore imported by all of them, or by all staff pages, which leaves one file for each audience.
import { relative } from "node:path";
import type { Metafile, Plugin } from "esbuild";
import { staffSource } from "./translations.ts";

const SHARED_FROM_PAGES = 4;
const routeTable = /\broutes\.ts$/;
const isForStaff = (file: string) => staffSource.test(relative("src", file));

/** `inputs` are those of a build without this plugin. */
export function sharedCode({ inputs }: Metafile, source: string, entry: string): Plugin {
  const importsOf = (file: string, kind: string) =>
    (inputs[file]?.imports ?? []).filter(one => one.kind === kind && !one.external).map(({ path }) => path);
  const neededBy = (file: string) => {
    const files = new Set(importsOf(file, "import-statement"));
    for (const one of files) for (const next of importsOf(one, "import-statement")) files.add(next);
    return files;
  };
  const files = Object.keys(inputs);
  const pages = new Set(files.filter(file => routeTable.test(file)).flatMap(file => importsOf(file, "dynamic-import")));
  const needs = [...pages].map(page => ({ page, needed: neededBy(page) }));
  const forAll = neededBy(entry);
  const forStaff = new Set<string>();
  for (const file of files.filter(file => file.startsWith("src/"))) {
    const users = needs.filter(({ needed }) => needed.has(file));
    if (users.length >= SHARED_FROM_PAGES)
      (users.every(({ page }) => isForStaff(page)) || isForStaff(file) ? forStaff : forAll).add(file);
  }
  const pageModule = (page: string) =>
    [...forAll, ...(isForStaff(page) ? forStaff : [])]
      .filter(file => /^src\/.*\.tsx?$/.test(file))
      .map(file => `import "./${file}";`)
      .join("") + `export { default } from "./${page}";`;
  return {
    name: "shared-code",
    setup(build) {
      build.onResolve({ filter: /^\./ }, async ({ path, kind, importer, resolveDir }) => {
        if (kind !== "dynamic-import" || !routeTable.test(importer)) return undefined;
        const found = await build.resolve(path, { kind: "import-statement", resolveDir });
        return { path: relative(source, found.path), namespace: "page" };
      });
      build.onLoad({ filter: /./, namespace: "page" }, ({ path }) => ({
        contents: pageModule(path),
        resolveDir: source,
      }));
    },
  };
}

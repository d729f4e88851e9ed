// node chaos_report.mjs FILE: checks a chaos report in a browser. With $SCREENSHOTS, saves a picture for each width.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { pathToFileURL } from "node:url";

const { BIN, CHROMIUM, SCREENSHOTS } = process.env;
const require = createRequire (`${BIN}/npm/`);
const address = pathToFileURL (process.argv[2]).href;
const browser = await require ("playwright-core").chromium.launch ({
  executablePath: CHROMIUM ??
    execFileSync ("sh", ["-c", "command -v chromium-headless-shell || command -v chromium || command -v google-chrome"], { encoding: "utf8" }).trim (),
  args: ["--disable-gpu", "--no-first-run", "--disable-background-networking", "--disable-component-update"],
});
try {
  const page = await browser.newPage ();
  const requests = [];
  page.on ("request", request => requests.push (request.url ()));
  await page.goto (address, { timeout: 0 });
  for (const width of [1280, 390]) {
    await page.setViewportSize ({ width, height: 800 });
    if (SCREENSHOTS) await page.screenshot ({ path: `${SCREENSHOTS}/report-${width}.png`, fullPage: true });
  }
  await page.$$eval ("details", all => all.forEach (one => { one.open = true; }));
  for (const width of [1280, 390]) {
    await page.setViewportSize ({ width, height: 800 });
    const outside = await page.$$eval ("main *", (all, right) => all
      .filter (one => one.getBoundingClientRect ().left < -1 || one.getBoundingClientRect ().right > right + 1)
      .map (one => one.outerHTML.slice (0, 80)), width);
    assert.deepEqual (outside, [], `outside a page of ${width} pixels`);
  }
  await page.evaluate (readFileSync (require.resolve ("axe-core/axe.min.js"), "utf8"));
  const found = await page.evaluate (async () => (await globalThis.axe.run ()).violations
    .map (one => `${one.id}: ${one.nodes[0].html}`));
  assert.deepEqual (found, []);
  assert.deepEqual (requests, [address]);
} finally {
  await browser.close ();
}

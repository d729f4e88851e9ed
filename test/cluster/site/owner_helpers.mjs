// What the tests of owners and administrators share.
import { execFileSync } from "node:child_process";
import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { png } from "../gateway/pictures.mjs";
import { until } from "../worker/rig.mjs";
import { mailServer } from "../worker/smtp.mjs";
import { account, api, cluster, day, settled, unique, visit } from "./browser.mjs";

export const press = (within, name) => within.getByRole ("button", { name, exact: true }).click ();
export const follow = (within, name) => within.getByRole ("link", { name, exact: true }).click ();
export const see = (within, text) => within.getByText (text).first ().waitFor ();
export const section = (page, name) => page.getByRole ("region", { name, exact: true });
export const dialog = page => page.getByRole ("dialog").last ();

/** Fills text fields, chooses options and ticks boxes, each by its label. */
export async function enter (within, values) {
  for (const [label, value] of Object.entries (values)) {
    const field = typeof value === "boolean" ? within.getByRole ("checkbox", { name: label }) : within.getByLabel (label, { exact: true });
    if (typeof value === "boolean") await field.setChecked (value);
    else if (await field.evaluate (element => element.tagName === "SELECT")) await field.selectOption (value);
    else await field.fill (value);
  }
}

/** Opens everything that is folded under "Advanced" in the page, or in its dialog. */
export async function advanced (page) {
  await settled (page);
  const within = await page.getByRole ("dialog").count () > 0 ? dialog (page) : page;
  for (const summary of await within.locator (".owner-advanced:not([open]) > summary:visible").elementHandles ()) await summary.click ();
}

export async function saveAll (page) {
  await press (page, "Save");
  await see (page, "All changes are saved.");
}

/** Enters the values into a section of the settings, saves the page, and waits until that is confirmed. */
export async function save (page, title, values = {}) {
  await enter (section (page, title), values);
  await saveAll (page);
}

export const picture = (width, height) => ({ name: "view.png", mimeType: "image/png", buffer: png (width, height) });

export const setPolicy = policy => api ("PUT", "/v1/signup", { policy });

/** A hotel with one room type, and its owner. */
export async function hotel (more = {}) {
  const user = await account ();
  const { id } = await api ("POST", "/v1/providers", { kind: "hotel", name: unique ("Seaview "), owner: user.id, ...more });
  const room = await api ("POST", "/v1/offers", { provider: id, kind: "room", name: "Double room", price_minor: 9000, currency: "GBP",
    bucket_kind: "night", from: day (-1), to: day (400), capacity: 5, people: 3, policy: { guests: true } });
  return { id, user, room: room.id, settings: (path = "") => visit (`/staff/${id}/settings${path}`, { user }) };
}

export const stay = (offer, from = 30) => ({ mode: "book", items: [{ offer, from: day (from), to: day (from + 2) }] });

/** Runs `work` while the cluster's worker has these further options. */
export async function withWorker (options, work) {
  const file = `${process.env.CLUSTER}/worker.conf`;
  const restart = async () => {
    await cluster ("stop", "worker");
    execFileSync (`${process.env.BIN}/maitre`, ["work", "retire"]); // the next worker may have no mail server
    await cluster ("start", "worker");
  };
  writeFileSync (file, `${["--lease 2000", ...options].join ("\n")}\n`);
  try {
    await restart ();
    await work ();
  } finally {
    rmSync (file);
    await restart ();
  }
}

/** `work` gets a function that waits for a mail. */
export async function withMail (work, options = []) {
  const server = await mailServer ();
  await withWorker ([`--mail ${server.url}`, "--mail-from desk@example.com", ...options], async () => {
    await until (async () => (await api ("GET", "/v1/login/options")).mail, "the worker leads");
    await work ((to, subject, text = "") =>
      until (() => server.mails.find (mail => mail.to === to && mail.subject.includes (subject) && mail.text.includes (text)), subject + text));
  });
}

export async function downloaded (page, button) {
  const [file] = await Promise.all ([page.waitForEvent ("download"), press (page, button)]);
  return readFileSync (await file.path (), "utf8");
}

// The numbers of receipts and invoices after restores. Run by archive.bats.
import assert from "node:assert/strict";
import { test } from "node:test";
import { PRICE, hotel, reaches } from "../cards/books.mjs";
import { ask, beside, until } from "../worker/rig.mjs";
import { maitre, restore, scratch, snapshot } from "./rig.mjs";

test ("no number is given out twice, and lists and reports have all series", async () => {
  const { id: provider, room } = await hotel (), given = [];
  await ask ("catalog.PatchProvider", { provider, address: "1 Quay Street", tax_number: "GB123" });
  async function sell () {
    const about = beside (provider), payment = beside (provider);
    await ask ("reserve.Create", { reservation: about, mode: "book", items: [{ offer: room, first: 1 }] });
    await ask ("pay.Create", { payment, about, way: "desk" });
    const { receipt } = (await reaches (payment, "captured")).steps.at (-1);
    const { number } = await ask ("invoice.Create", { about, buyer_name: "Ann Daly", buyer_address: "4 Mill Road" });
    assert.equal (receipt, number);
    assert.ok (given.every (earlier => earlier < number), `${number} after ${given}`);
    given.push (number);
    return number;
  }
  async function restore_later (name) {
    const later = Date.now () + 1000; // a series is named by its second
    await restore (`${scratch}/${name}`);
    await until (() => Date.now () > later, "the next second");
  }

  const kept = [await sell ()];
  await snapshot ("save", `${scratch}/first`);
  await sell ();
  await restore_later ("first");
  await sell ();
  await restore_later ("first");
  kept.push (await sell (), await sell ());
  assert.equal (kept[2], kept[1] + 1);
  await snapshot ("save", `${scratch}/second`);
  await sell ();
  await restore_later ("second");
  kept.push (await sell ());

  const today = Math.floor (Date.now () / 86400000), days = { provider, first_day: today - 1, last_day: today + 1 };
  const listed = async filter => ((await ask ("invoice.List", { provider, ...filter })).invoices ?? []).map (one => one.number);
  assert.deepEqual (await listed (), kept);
  assert.deepEqual (await listed (days), kept);
  assert.deepEqual (await listed ({ first_number: 2 }), kept.slice (1));
  assert.deepEqual (await listed ({ last_day: today - 2 }), []);
  assert.deepEqual (await listed ({ first_day: today + 2 }), []);
  assert.deepEqual ((await ask ("pay.Receipts", { about: provider })).receipts.map (one => one.number).reverse (), kept);
  assert.equal ((await ask ("report.Takings", days)).totals[0].amount_minor, kept.length * PRICE);
  await maitre ("cluster", "reconcile");
});

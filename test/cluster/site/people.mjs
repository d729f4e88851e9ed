// People who use only what they see: a guest, a cook, an administrator. Every page is read for barriers by axe-core.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { createRequire } from "node:module";
import { after, before, test } from "node:test";

const { MAITRE_URL: url, BIN: bin, ROOT: root, CLUSTER: cluster } = process.env;
const require = createRequire (`${bin}/npm/`);
const { chromium } = require ("playwright-core");
const axe = readFileSync (require.resolve ("axe-core/axe.min.js"), "utf8");
const patience = 20000 * Number (process.env.MAITRED_PATIENCE ?? 1);
const maitre = (...words) => execFileSync (`${root}/scripts/cluster`, [...words, "--dir", cluster, "--bin", bin], { stdio: "pipe" });

let browser;
before (async () => {
  const executablePath = process.env.CHROMIUM ?? execFileSync ("sh", ["-c", "command -v chromium || command -v google-chrome"], { encoding: "utf8" }).trim ();
  browser = await chromium.launch ({ executablePath, args: ["--disable-gpu", "--disable-quic", "--no-first-run", "--disable-background-networking",
    "--disable-component-update", "--disable-sync"] });
});
after (() => browser?.close ());

/** Somebody with a browser of their own; what the page throws fails the test. */
async function person (login, size = { width: 1280, height: 900 }) {
  const context = await browser.newContext ({ viewport: size, locale: "en-GB" });
  const page = await context.newPage ();
  const errors = [];
  page.setDefaultTimeout (patience);
  page.on ("pageerror", error => errors.push (error.message));
  await page.goto (url);
  if (login) {
    await page.getByRole ("link", { name: "Log in" }).click ();
    await page.getByLabel ("Login").fill (login);
    await page.getByLabel ("Password").fill ("open sesame");
    await page.getByRole ("button", { name: "Log in" }).click ();
    await page.getByRole ("button", { name: "Log out" }).waitFor ();
  }
  return { page, leave: async () => { await context.close (); assert.deepEqual (errors, []); } };
}

/** No barrier on this page, as wide as a desk and as narrow as a telephone; nothing runs out of the screen. */
async function readable (page) {
  for (const width of [1280, 360]) {
    await page.setViewportSize ({ width, height: 900 });
    const wide = await page.evaluate (() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.ok (wide <= 0, `${page.url ()} is ${wide} pixels too wide at ${width}`);
    const found = await page.evaluate (`(() => { const module = undefined, exports = undefined; ${axe}; return window.axe.run (); }) ()`);
    assert.deepEqual (found.violations.map (one => `${one.id}: ${one.nodes.map (node => node.html).join (" ")}`), [], page.url ());
  }
  await page.setViewportSize ({ width: 1280, height: 900 });
}

test ("a guest books a room while a node dies, moves it, and cancels it", async () => {
  const { page, leave } = await person ("guest");
  await readable (page);
  await page.getByRole ("link", { name: /Double room/ }).click ();
  await page.getByRole ("button", { name: "The next month" }).click ();
  const days = page.getByRole ("button", { name: /: 12 free$/ });
  await days.nth (20).waitFor ();
  await days.nth (3).click ();
  await days.nth (4).click ();
  await page.getByText (/^1 night, /).waitFor ();
  await readable (page);
  await page.getByLabel (/A word to Seaview/).fill ("<b>late</b> arrival");
  maitre ("kill", "2");
  await page.getByRole ("button", { name: "Book", exact: true }).dblclick (); // a nervous finger
  await page.getByRole ("heading", { name: "Booking: Double room" }).waitFor ();
  await page.getByText ("<b>late</b> arrival").waitFor (); // text stays text
  await readable (page);
  await page.getByRole ("link", { name: "Mine" }).click ();
  await page.getByRole ("link", { name: /Double room/ }).first ().waitFor ();
  assert.equal (await page.getByRole ("link", { name: /Double room/ }).count (), 1, "pressed twice, booked once");
  await readable (page);
  await page.getByRole ("link", { name: /Double room/ }).click ();
  page.on ("dialog", dialog => dialog.accept ());
  await page.getByRole ("button", { name: "Cancel the booking" }).click ();
  await page.getByText ("cancelled").first ().waitFor ();
  maitre ("start", "2");
  await leave ();
});

test ("a guest asks for the suite, and the hotel says yes and lets him in", async () => {
  const guest = await person ("guest"), desk = await person ("hotelier");
  await guest.page.getByRole ("link", { name: /Harbour suite/ }).click ();
  const days = guest.page.getByRole ("button", { name: /: 1 free$/ });
  await days.first ().click (); // tonight
  const tomorrow = new Date (Date.now () + 86400000).toISOString ().slice (0, 10);
  await guest.page.getByLabel ("Leave").fill (tomorrow);
  await guest.page.getByText (/^1 night, /).waitFor ();
  await guest.page.getByRole ("button", { name: "Ask for it" }).click ();
  await guest.page.getByText ("when you will have an answer").waitFor ();
  await readable (guest.page);
  await desk.page.getByRole ("link", { name: "Business" }).click ();
  await desk.page.getByRole ("link", { name: "Seaview" }).click ();
  await desk.page.getByRole ("region", { name: "Asking" }).getByRole ("button", { name: "Approve" }).click ();
  const arriving = desk.page.getByRole ("region", { name: "Arriving" });
  await readable (desk.page);
  await arriving.getByRole ("button", { name: "Check in" }).click ();
  await arriving.getByRole ("button", { name: "Undo" }).click ();
  await arriving.getByRole ("button", { name: "Check in" }).click ();
  await guest.page.getByText ("checked in").first ().waitFor ();
  const reference = (await guest.page.getByText (/^Your reference: /).innerText ()).slice (-6);
  await desk.page.getByRole ("searchbox").fill (reference.toLowerCase ());
  await desk.page.getByRole ("button", { name: "Find" }).click ();
  await desk.page.getByRole ("link", { name: new RegExp (reference) }).waitFor ();
  await readable (desk.page);
  await arriving.getByRole ("button", { name: "Check out" }).click ();
  await guest.page.getByText ("completed").first ().waitFor ();
  for (const one of [guest, desk]) await one.leave ();
});

test ("a guest pays the hotel and the band at once", async () => {
  const { page, leave } = await person ("guest");
  const pay = (...words) => execFileSync (`${bin}/maitre`, ["pay", ...words], { stdio: "pipe" });
  pay ("enter", "guest", "--amount", "GBP 5000.00");
  const id = await page.evaluate (async () => {
    const { read, write } = await import ("/api.js"), { offers } = await read ("/v1/offers?state=open&page_size=1000");
    const day = days => new Date (Date.now () + days * 86400000).toISOString ().slice (0, 10);
    const item = name => ({ offer: offers.find (one => one.name.includes (name)).id, from: day (20), to: day (21) });
    return (await write ("POST", "/v1/reservations", { mode: "hold", items: [item ("Double room"), item ("evening of music")] })).id;
  });
  await page.goto (`${url}/#/bookings/${id}`);
  await page.getByRole ("heading", { name: /^Seaview: / }).waitFor ();
  await page.getByRole ("button", { name: "Pay from my wallet" }).click ();
  await page.getByText ("Nothing is left to pay").waitFor ();
  assert.equal (await page.getByText ("authorised").count (), 2);
  await page.getByRole ("button", { name: "Confirm" }).click ();
  await page.getByRole ("link", { name: "Receipts" }).nth (1).waitFor ();
  await readable (page);
  await leave ();
});

test ("somebody without an account books, and comes back by the link", async () => {
  const { page, leave } = await person (null);
  await page.getByRole ("link", { name: /Single room/ }).click ();
  await page.getByLabel ("Arrive").fill (new Date (Date.now () + 5 * 86400000).toISOString ().slice (0, 10));
  await page.getByLabel ("Leave").fill (new Date (Date.now () + 6 * 86400000).toISOString ().slice (0, 10));
  await page.getByText (/^1 night, /).waitFor ();
  await readable (page);
  await page.getByRole ("button", { name: "Book without an account" }).click ();
  await page.getByRole ("heading", { name: "Booking: Single room" }).waitFor ();
  await readable (page);
  const link = page.url ();
  await leave ();
  const later = await person (null), thief = await person (null);
  await thief.page.goto (link.slice (0, -3) + "AAA");
  await thief.page.getByText (/Not here|no such reservation/i).first ().waitFor ();
  await later.page.goto (link);
  later.page.on ("dialog", dialog => dialog.accept ());
  await later.page.getByRole ("button", { name: "Cancel the booking" }).click ();
  await later.page.getByText ("cancelled").first ().waitFor ();
  for (const one of [later, thief]) await one.leave ();
});

test ("a guest is charged the total that the page showed, and is told when it has changed", async () => {
  const { page, leave } = await person ("guest"), desk = await person ("hotelier");
  const day = (/** @type {number} */ n) => new Date (Date.now () + n * 86400000).toISOString ().slice (0, 10);
  const choose = async (/** @type {number} */ from, /** @type {number} */ to) => {
    await page.getByLabel ("Arrive").fill (day (from));
    await page.getByLabel ("Leave").fill (day (to));
  };
  const setPrice = (/** @type {string} */ offer, /** @type {number} */ price) => desk.page.evaluate (async ([path, minor]) => {
    const { id: _, version, updated_at: __, ...rest } = await (await fetch (path)).json ();
    return (await fetch (path, { method: "PUT", headers: { "Content-Type": "application/json", "If-Match": `"${version}"` },
      body: JSON.stringify ({ ...rest, price_minor: minor }) })).status;
  }, ["/v1/offers/" + offer, price]);
  await page.getByRole ("link", { name: /Double room/ }).click ();
  await choose (40, 42);
  await page.getByText ("£180.00").waitFor ();
  await page.getByText (/^Cancelling is free until .*only the provider can cancel it\.$/).waitFor ();
  const offer = page.url ().split ("/").pop () ?? "";
  assert.equal (await setPrice (offer, 12000), 200);
  await page.getByRole ("button", { name: "Book", exact: true }).click ();
  await page.getByText (/The price has just changed/).waitFor ();
  await page.getByText ("£240.00").waitFor ();
  await readable (page);
  await page.getByRole ("button", { name: "Book", exact: true }).click ();
  await page.getByText ("£240.00 to pay").waitFor ();
  assert.equal (await setPrice (offer, 9000), 200);
  await page.getByRole ("button", { name: "Move it" }).click ();
  await choose (40, 43);
  await page.getByText ("£330.00").waitFor (); // two nights keep their price
  await page.getByRole ("button", { name: "Move", exact: true }).click ();
  await page.getByText ("£330.00 to pay").waitFor ();
  const asked = page.waitForEvent ("dialog");
  await page.getByRole ("button", { name: "Cancel the booking" }).click ({ noWaitAfter: true });
  assert.equal ((await asked).message (), "Cancel this booking? It costs nothing.");
  await (await asked).accept ();
  await page.getByText ("cancelled").first ().waitFor ();
  await desk.leave ();
  await leave ();
});

test ("a guest books a table for three, and the restaurant sees them come", async () => {
  const guest = await person ("guest"), cook = await person ("cook");
  const day = new Date (Date.now () + 2 * 86400000).toISOString ().slice (0, 10);
  await guest.page.getByRole ("link", { name: /Book a table/ }).click ();
  await guest.page.getByLabel ("People").fill ("3");
  await guest.page.getByLabel ("Day").fill (day);
  await guest.page.getByRole ("button", { name: "19:30" }).click ();
  await readable (guest.page);
  await guest.page.getByRole ("button", { name: "Book", exact: true }).click ();
  await guest.page.getByRole ("heading", { name: "Booking: Table for 4" }).waitFor ();
  await guest.page.getByText (/90 minutes from .*, 3 people/).waitFor ();
  await cook.page.getByRole ("link", { name: "Business" }).click ();
  await cook.page.getByLabel ("Day", { exact: true }).fill (day);
  await cook.page.getByRole ("region", { name: "Arriving" }).getByText (/3 people/).waitFor ();
  for (const one of [guest, cook]) await one.leave ();
});

test ("a guest waits for the band, and has it when somebody else cancels", async () => {
  const first = await person ("courier"), guest = await person ("guest");
  const day = (/** @type {number} */ n) => new Date (Date.now () + n * 86400000).toISOString ().slice (0, 10);
  for (const { page } of [first, guest]) {
    await page.getByRole ("link", { name: /An evening of music/ }).click ();
    await page.getByLabel ("Arrive").fill (day (3));
    await page.getByLabel ("Leave").fill (day (4));
    await page.getByText (/^1 night, /).waitFor ();
    await page.getByRole ("button", { name: "Book", exact: true }).click ();
    if (page === first.page) await page.getByRole ("heading", { name: "Booking: An evening of music" }).waitFor ();
  }
  await guest.page.getByRole ("button", { name: "Wait for it" }).click ();
  await guest.page.getByText ("You are next on the waiting list").waitFor ();
  await readable (guest.page);
  first.page.on ("dialog", dialog => dialog.accept ());
  await first.page.getByRole ("button", { name: "Cancel the booking" }).click ();
  await guest.page.getByText (/^Kept for you until/).waitFor ();
  await guest.page.getByRole ("button", { name: "Confirm" }).click ();
  await guest.page.getByText ("confirmed").first ().waitFor ();
  for (const one of [first, guest]) await one.leave ();
});

test ("the cook says when orders are taken and what may be chosen, and a guest is told", async () => {
  const guest = await person ("guest"), cook = await person ("cook");
  await cook.page.getByRole ("link", { name: "Business" }).click ();
  await cook.page.getByText ("When you take orders").click ();
  await cook.page.getByRole ("button", { name: "Add times" }).click ();
  await cook.page.getByLabel ("From", { exact: true }).fill ("00:00");
  await cook.page.getByLabel ("To", { exact: true }).fill ("00:00");
  await cook.page.getByLabel ("Minutes until an order is ready").fill ("35");
  await cook.page.getByRole ("button", { name: "Save the hours" }).click ();
  await guest.page.getByRole ("link", { name: /Copper Pot/ }).first ().click ();
  await guest.page.getByText ("Takes orders every day, 00:00 to 00:00.").waitFor ();
  await guest.page.getByText ("Ready 35 minutes after you order.").waitFor ();
  await cook.page.getByText ("Choices", { exact: true }).first ().click ();
  await cook.page.getByRole ("button", { name: "Add a question" }).first ().click ();
  const choices = cook.page.getByRole ("form", { name: "Choices of Soup of the day" });
  await choices.getByLabel ("Question").fill ("Bread");
  await choices.getByLabel ("Answer").fill ("Rye");
  await choices.getByLabel (/Costs more/).fill ("0.50");
  await cook.page.getByText ("When you take orders").click ();
  await readable (cook.page);
  await choices.getByRole ("button", { name: "Save the choices" }).click ();
  await cook.page.getByText ("Choices: Bread").waitFor ();
  await guest.page.reload ();
  await guest.page.getByLabel ("How many: Soup of the day").fill ("1");
  await guest.page.getByLabel ("Bread").selectOption ({ label: "Rye +£0.50" });
  await guest.page.getByText ("£5.00").waitFor ();
  for (const one of [guest, cook]) await one.leave ();
});

test ("a guest orders dinner, the cook cooks it while the boss switches a node off, and the guest's page follows by itself", async () => {
  const guest = await person ("guest"), cook = await person ("cook"), boss = await person ("boss");
  await guest.page.getByRole ("link", { name: /See the menu and order/ }).click ();
  await guest.page.getByLabel ("How many: Mushroom pie").fill ("2");
  await guest.page.getByText ("£19.60").waitFor ();
  await guest.page.getByLabel ("How many: Apple crumble").fill ("90");
  await guest.page.getByRole ("button", { name: "Order", exact: true }).click ();
  await guest.page.getByText ("Only 25 left.").waitFor ();
  await guest.page.getByLabel ("How many: Apple crumble").fill ("0");
  await readable (guest.page);
  await guest.page.getByRole ("button", { name: "Order", exact: true }).click ();
  await guest.page.getByRole ("heading", { name: "Your order" }).waitFor ();
  await cook.page.getByRole ("link", { name: "Business" }).click ();
  await cook.page.getByText ("2 × Mushroom pie").waitFor ();
  await readable (cook.page);
  await boss.page.getByRole ("link", { name: "Cluster" }).click ();
  await boss.page.getByRole ("button", { name: /Switch it off/ }).first ().click ();
  await boss.page.getByText ("1 node down. Everything is answered.").waitFor ();
  await readable (boss.page);
  for (const [button, state] of [["Accept", "accepted"], ["Start cooking", "preparing"], ["Ready", "ready"], ["Collected", "collected"]]) {
    await cook.page.getByRole ("button", { name: button, exact: true }).click ();
    await guest.page.locator (".now").getByText (state).waitFor ();
  }
  await readable (guest.page);
  await cook.page.getByRole ("form", { name: "Apple crumble" }).getByLabel ("Sale").selectOption ("paused");
  await cook.page.getByRole ("form", { name: "Apple crumble" }).getByRole ("button", { name: "Save" }).click ();
  await guest.page.goto (url);
  await guest.page.getByRole ("link", { name: /See the menu and order/ }).click ();
  await guest.page.getByText ("not today").waitFor ();
  await boss.page.getByText ("All is well.").waitFor ();
  for (const one of [guest, cook, boss]) await one.leave ();
});

test ("a price in forints has the cluster's decimals, not the browser's, also in the basket", async () => {
  const guest = await person ("guest"), cook = await person ("cook");
  await cook.page.getByRole ("link", { name: "Business" }).click ();
  await cook.page.getByText ("Offer something new").click ();
  const form = cook.page.locator ("details", { hasText: "Offer something new" });
  await form.getByLabel ("Name").fill ("Goulash");
  await form.getByLabel ("Price").fill ("2900");
  await form.getByLabel ("Currency").fill ("HUF");
  await form.getByLabel ("How many").fill ("5");
  await form.getByRole ("button", { name: "Put it on sale" }).click ();
  await cook.page.getByRole ("form", { name: "Goulash", exact: true }).waitFor ();
  await guest.page.getByRole ("link", { name: /See the menu and order/ }).click ();
  await guest.page.getByText ("HUF 2,900.00").waitFor ();
  await guest.page.getByLabel ("How many: Goulash").fill ("2");
  await guest.page.getByText ("HUF 5,800.00").waitFor ();
  for (const one of [guest, cook]) await one.leave ();
});

test ("a guest books by keyboard alone", async () => {
  const { page, leave } = await person ("guest");
  const press = async (/** @type {RegExp} */ name) => {
    for (let i = 0; i < 150; i++) {
      await page.keyboard.press ("Tab");
      if (name.test (await page.evaluate (() => document.activeElement?.textContent ?? ""))) return page.keyboard.press ("Enter");
    }
    assert.fail (`no Tab leads to ${name}`);
  };
  await press (/^Family room/);
  await page.getByRole ("heading", { name: "Family room" }).waitFor ();
  await press (/^›$/);
  await page.getByRole ("button", { name: /: 4 free$/ }).nth (20).waitFor ();
  await press (/: 4 free$/);
  await press (/: 4 free$/);
  await press (/^Book$/);
  await page.getByRole ("heading", { name: "Booking: Family room" }).waitFor ();
  await leave ();
});

test ("a courier brings dinner", async () => {
  const guest = await person ("guest"), cook = await person ("cook"), courier = await person ("courier");
  await guest.page.getByRole ("link", { name: /See the menu and order/ }).click ();
  await guest.page.getByLabel ("How many: Fish and chips").fill ("1");
  await guest.page.getByLabel ("Deliver to").fill ("12 Harbour Lane");
  await guest.page.getByRole ("button", { name: "Order", exact: true }).click ();
  await cook.page.getByRole ("link", { name: "Business" }).click ();
  for (const button of ["Accept", "Start cooking", "Ready"]) await cook.page.getByRole ("button", { name: button, exact: true }).click ();
  await cook.page.getByRole ("link", { name: "It waits for a courier" }).click ();
  await cook.page.getByRole ("heading", { name: "An order" }).waitFor ();
  assert.equal (await cook.page.getByRole ("button", { name: "I will bring it" }).count (), 0, "the cook is no courier");
  await cook.page.goBack ();
  await courier.page.getByRole ("link", { name: "Business" }).click ();
  await courier.page.getByText ("12 Harbour Lane").waitFor ();
  assert.equal (await courier.page.getByRole ("button", { name: "Save" }).count (), 0, "nor is the courier a cook");
  await readable (courier.page);
  await courier.page.getByRole ("button", { name: "I will bring it" }).click ();
  await cook.page.getByText ("A courier comes for it").waitFor ();
  await courier.page.getByRole ("link", { name: "Mine" }).click ();
  await courier.page.getByRole ("link", { name: /12 Harbour Lane/ }).click ();
  for (const [button, state] of [["I have it", "in transit"], ["Delivered", "delivered"]]) {
    await courier.page.getByRole ("button", { name: button, exact: true }).click ();
    await guest.page.locator (".now").getByText (state).waitFor ();
  }
  for (const one of [guest, cook, courier]) await one.leave ();
});

test ("a guest and the cook write to each other", async () => {
  const guest = await person ("guest"), cook = await person ("cook");
  await guest.page.getByRole ("link", { name: "Messages" }).click ();
  await guest.page.getByLabel ("To").fill ("cok");
  await guest.page.getByRole ("button", { name: "Begin" }).click ();
  await guest.page.getByText (/Nobody has this login/).waitFor ();
  await guest.page.getByLabel ("To").fill ("cook");
  await readable (guest.page);
  await guest.page.getByRole ("button", { name: "Begin" }).click ();
  await guest.page.getByRole ("heading", { name: "cook" }).waitFor ();
  await guest.page.getByLabel ("Your message").fill ("Is there <i>pie</i> today?");
  await guest.page.getByRole ("button", { name: "Send" }).dblclick ();
  await guest.page.getByRole ("listitem").getByText ("Is there <i>pie</i> today?").waitFor ();
  await cook.page.getByRole ("link", { name: "Messages" }).click ();
  await cook.page.getByText ("1 unread").waitFor ();
  await readable (cook.page);
  await cook.page.getByRole ("link", { name: /guest/ }).click ();
  await cook.page.getByRole ("listitem").getByText ("Is there <i>pie</i> today?").waitFor ();
  await cook.page.getByLabel ("Your message").fill ("From six.");
  await cook.page.keyboard.press ("Enter");
  await guest.page.getByRole ("listitem").getByText ("From six.").waitFor ();
  assert.equal (await guest.page.getByRole ("list", { name: "Messages" }).getByRole ("listitem").count (), 2, "pressed twice, sent once");
  await readable (guest.page);
  for (const one of [guest, cook]) await one.leave ();
});

test ("an administrator makes a newcomer staff, who opens a hotel and sells a room", async () => {
  const newcomer = await person (null), boss = await person ("boss");
  await newcomer.page.goto (`${url}#/mine`); // nobody's own yet
  await newcomer.page.getByLabel ("I have no account yet").check ();
  await newcomer.page.getByLabel ("Login").fill ("innkeeper");
  await newcomer.page.getByLabel ("Password").fill ("open sesame");
  await readable (newcomer.page);
  await newcomer.page.getByRole ("button", { name: "Make the account" }).click ();
  await newcomer.page.getByRole ("heading", { name: "My bookings and orders" }).waitFor ();
  await newcomer.page.getByRole ("button", { name: "Log out" }).click ();
  await boss.page.getByRole ("link", { name: "People" }).click ();
  await boss.page.getByLabel ("Login").fill ("innkeeper");
  await boss.page.getByLabel (/^staff/).check ();
  await readable (boss.page);
  await boss.page.getByRole ("button", { name: "Set the roles" }).click ();
  await boss.page.getByText (/innkeeper now has these roles/).waitFor ();
  await boss.page.getByRole ("link", { name: "Cluster" }).click ();
  await boss.page.getByRole ("heading", { name: /Node 3/ }).waitFor ();
  await readable (boss.page);
  const keeper = await person ("innkeeper");
  await keeper.page.getByRole ("link", { name: "Business" }).click ();
  await keeper.page.getByText ("Open a new business").click ();
  await keeper.page.getByLabel ("Name").fill ("The Little Inn");
  await keeper.page.getByRole ("button", { name: "Open it" }).click ();
  await keeper.page.getByRole ("heading", { name: "The Little Inn" }).waitFor ();
  await keeper.page.getByText ("Offer something new").click ();
  await keeper.page.getByRole ("textbox", { name: "Name" }).first ().fill ("Attic room");
  await keeper.page.getByLabel ("Price", { exact: true }).fill ("42.50");
  await keeper.page.getByRole ("button", { name: "Put it on sale" }).click ();
  await keeper.page.getByRole ("form", { name: "Attic room" }).waitFor ();
  await keeper.page.getByText ("Who works here").click ();
  await keeper.page.getByLabel ("Login of somebody new").fill ("cook");
  await readable (keeper.page);
  await keeper.page.getByRole ("button", { name: "Add", exact: true }).click ();
  await keeper.page.getByText ("cook, staff").waitFor ();
  await newcomer.page.goto (url);
  await newcomer.page.getByRole ("link", { name: /Attic room/ }).waitFor ();
  assert.match (await newcomer.page.getByRole ("link", { name: /Attic room/ }).innerText (), /£42\.50/);
  await boss.page.getByRole ("link", { name: "People" }).click ();
  await boss.page.getByLabel ("Whose account").fill ("innkeeper");
  await boss.page.getByRole ("button", { name: "Lock", exact: true }).click ();
  await boss.page.getByText ("innkeeper is locked").waitFor ();
  await keeper.page.getByRole ("form", { name: "Attic room" }).getByRole ("button", { name: "Save" }).click ();
  await keeper.page.getByRole ("link", { name: "Business" }).click ();
  await keeper.page.getByText (/revoked|log in/i).first ().waitFor ();
  for (const one of [keeper, newcomer, boss]) await one.leave ();
});

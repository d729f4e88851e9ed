// An owner brings in rooms, a menu and existing bookings from spreadsheets.
import assert from "node:assert/strict";
import { account, api, checkPage, cluster, day, settled, task, unique, visit } from "./browser.mjs";

async function open (kind) {
  const user = await account ("staff");
  const { id } = await api ("POST", "/v1/providers", { kind, name: unique ("Harbour ") }, user.token);
  return { id, page: await visit (`/staff/${id}/settings/import`, { user }) };
}

async function choose (page, name, lines) {
  await settled (page);
  await page.getByLabel ("Spreadsheet").setInputFiles ({ name, mimeType: "text/csv", buffer: Buffer.from (lines.join ("\n")) });
}

const press = (page, name) => page.getByRole ("button", { name }).click ();
const offersOf = async id => (await api ("GET", `/v1/offers?provider=${id}`)).offers;

task ("O4: an owner imports rooms after a question, then bookings, and sees first what does not fit", async () => {
  const { id, page } = await open ("hotel");
  await checkPage (page, "import-empty");
  await choose (page, "rooms.csv", ["Name;Price;Capacity;Remarks", "Garden room;85,00 €;2;Opens onto the lawn", "Attic room;110,00 €;3;"]);
  await page.getByRole ("heading", { name: 'What does the column "Capacity" mean?' }).waitFor ();
  await checkPage (page, "import-question");
  await press (page, "How many people");
  await page.getByRole ("row", { name: /Attic room.*EUR 110.00, 1 unit.*for 3 people/ }).waitFor ();
  await page.getByLabel ("Meaning of Remarks").selectOption ("The description");
  await page.getByRole ("row", { name: /Remarks.*As answered/ }).waitFor ();
  await page.getByLabel ("VAT rate in percent").fill ("7");
  await press (page, "Use this rate");
  await page.getByRole ("row", { name: /Attic room.*VAT 7 %/ }).waitFor ();
  assert.deepEqual (await offersOf (id), []);
  await press (page, "Import 2 offers");
  await page.getByText ("Imported 2 offers.").waitFor ();
  assert.deepEqual ((await offersOf (id)).map (offer => [offer.name, offer.price_minor, offer.capacity, offer.people, offer.description]),
    [["Garden room", 8500, 1, 2, "Opens onto the lawn"], ["Attic room", 11000, 1, 3, undefined]]);

  await page.getByLabel ("Existing bookings").check ();
  await choose (page, "bookings.csv", ["Guest,Room type,Arrival,Nights,Total,Paid,Status",
    `Ann Daly,Garden room,${day (20)},3,250.00,100.00,Confirmed`, `Ben Okri,Garden room,${day (21)},1,85.00,,Confirmed`,
    "Cara Lee,Attic room,soon,2,220.00,,Confirmed", `Dev Rao,Attic room,${day (20)},2,220.00,,Cancelled`]);
  await page.getByRole ("region", { name: /do not fit/ }).getByText (/Line 3: Ben Okri: Garden room is fully booked/).waitFor ();
  await page.getByRole ("region", { name: /cannot be read/ }).getByText (/Line 4: Arrival: "soon"/).waitFor ();
  assert.ok (await page.getByRole ("button", { name: "Import 1 booking" }).isDisabled ());
  await checkPage (page, "import-preview");
  await page.getByLabel ("Leave out the row that cannot be read").check ();
  await press (page, "Import 1 booking");
  await page.getByText ("Imported 1 booking.").waitFor ();
  await checkPage (page, "import-done");
  const { reservations } = await api ("GET", `/v1/reservations?provider=${id}`);
  assert.deepEqual (reservations.map (one => [one.contact.name, one.total_minor, one.imported]), [["Ann Daly", 25000, true]]);
}, { sample: true });

task ("Moving in: an owner maps the columns and statuses of a list of bookings", async () => {
  const { id, page } = await open ("hotel");
  await choose (page, "rooms.csv", ["Name;Price;Rooms", "Double;85,00 €;3"]);
  await press (page, "Import 1 offer");
  await page.getByText ("Imported 1 offer.").waitFor ();
  await page.getByLabel ("Existing bookings").check ();
  await choose (page, "bookings.csv", ["Guest,First night,Last night,Agreed,Status,Payment status",
    `Ann Daly,${day (20)},${day (22)},250.00,Firm,Paid online`, `Ben Okri,${day (21)},${day (21)},85.00,New,`]);
  await page.getByRole ("heading", { name: /"Agreed" seems to have amounts/ }).waitFor ();
  await press (page, "The price of the whole stay");
  await page.getByRole ("heading", { name: 'What does "Firm" in the column "Status" mean?' }).waitFor ();
  await checkPage (page, "import-statuses");
  await press (page, "Confirmed");
  await page.getByRole ("row", { name: /Ann Daly.*3 nights, EUR 250.00, EUR 250.00 paid/ }).waitFor ();
  await page.getByLabel ("Meaning of New in Status").selectOption ("New=cancelled");
  await press (page, "Import 1 booking");
  await page.getByText ("Imported 1 booking.").waitFor ();
  const { reservations } = await api ("GET", `/v1/reservations?provider=${id}`);
  assert.deepEqual (reservations.map (one => [one.contact.name, one.total_minor]), [["Ann Daly", 25000]]);
});

task ("O4: an owner says what two prices mean, and uses a column that the preview suggests", async () => {
  const { page } = await open ("restaurant");
  await choose (page, "menu.csv", ["Name;Price;Station", "Tea;2 € - 5 €;Bar", "Cola;3 €;Bar", "Stew;9 €;Stove"]);
  await press (page, "As the prices of sizes");
  await page.getByRole ("row", { name: /Tea.*EUR 2.00.*Large \+3.00/ }).waitFor ();
  await checkPage (page, "import-suggestion");
  await press (page, "Use as the section of the menu: Station");
  await page.getByRole ("row", { name: /Stew.*in Stove/ }).waitFor ();
});

task ("O4: an owner is asked about a price at a thousandth, and sees its line if they keep it", async () => {
  const { id, page } = await open ("restaurant");
  const menu = ["Name;Price", "Tea;40 TL", "Soup;220 TL", "Platter;1,450 TL", "Wine;3.000 TL"];
  await choose (page, "menu.csv", menu);
  await press (page, "A fraction");
  await page.getByRole ("heading", { name: /"1,450 TL" in line 4 is read as TRY 1.45/ }).waitFor ();
  await checkPage (page, "import-implausible");
  await press (page, "As fractions");
  await page.getByRole ("region", { name: "Please check" }).getByText (/Line 4: Check these amounts/).waitFor ();
  await checkPage (page, "import-warning");
  await choose (page, "again.csv", menu);
  await press (page, "A thousand or more");
  await press (page, "Import 4 offers");
  await page.getByText ("Imported 4 offers.").waitFor ();
  assert.deepEqual ((await offersOf (id)).map (offer => offer.price_minor), [4000, 22000, 145000, 300000]);
});

task ("O4: an owner is asked about a column that would only be a warning for a script", async () => {
  const { page } = await open ("restaurant");
  await choose (page, "menu.csv", ["Name;Price;Today", "Tea;2 €;available", "Stew;9 €;sold out"]);
  await page.getByRole ("heading", { name: /"sold out" in line 3/ }).waitFor ();
  await checkPage (page, "import-doubt");
  await page.getByRole ("button", { name: "The status", exact: true }).click ();
  await page.getByRole ("row", { name: /Stew.*paused/ }).waitFor ();
});

task ("O4: a menu is imported although a node and the gateway die after the preview, and a repeat doubles nothing", async () => {
  const { id, page } = await open ("restaurant");
  await choose (page, "menu.csv", ["%PDF-1.7"]);
  await page.getByRole ("alert").getByText ("This file is not a spreadsheet that can be read").waitFor ();
  const menu = ["Kategorie;Name;Klein;Groß;Preis", "Pizza;Funghi;6,00;9,50;", "Beilage;Brot;;;2,50"];
  await choose (page, "menu.csv", menu);
  await page.getByLabel ("Another currency").fill ("dkk");
  await page.getByRole ("row", { name: /Funghi.*DKK 6.00.*Groß \+3.50/ }).waitFor ();
  await cluster ("kill", "2");
  await cluster ("kill", "gateway");
  await press (page, "Import 2 offers");
  await cluster ("start", "gateway");
  await cluster ("start", "2");
  await page.getByText (/^Imported \d offers?\./).waitFor ();
  await choose (page, "menu.csv", menu);
  await page.getByText ("0 new, 0 to change, 2 already there").waitFor ();
  assert.deepEqual ((await offersOf (id)).map (offer => offer.name), ["Funghi", "Brot"]);
});

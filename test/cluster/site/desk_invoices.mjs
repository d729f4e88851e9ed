// Invoices for companies, and the export for the accountant.
import assert from "node:assert/strict";
import { api, checkPage, task } from "./browser.mjs";
import { act, button, date, exported, field, hotel, link } from "./desk_hotel.mjs";
import { advanced, saveAll } from "./owner_helpers.mjs";
import { staffPage } from "./staff_bar.mjs";

const listed = (page, text) => page.getByRole ("list", { name: "Invoices" }).getByRole ("listitem").filter ({ hasText: text });

task ("D2: two rooms go to a company and the minibar to the guest, each with its own payments", async () => {
  const inn = await hotel (), ann = await inn.book ("Ann Daly", 0, 2), ben = await inn.book ("Ben Okri", 0, 1);
  await act (ann, "charges", { name: "Minibar", price_minor: 900, tax_rate: 2000 });
  const page = await inn.open (`/bookings/${ann.id}`);
  await button (page, "New invoice").click ();
  await field (page, "Company or name").fill ("Daly Tools Ltd");
  await page.getByText (/it lacks: your VAT number.*the buyer's address/).waitFor ();
  await field (page, "Address").fill ("4 Mill Road\nLeeds");
  await field (page, "1 × Minibar").uncheck ();
  await field (page, "Add another booking").fill ("okri");
  await page.getByLabel (/^Ben Okri/).check ();
  await button (page, "Issue invoice for £270.00").waitFor ();
  await checkPage (page, "desk-invoice-split");
  await button (page, "Issue invoice for £270.00").click ();
  await listed (page, "£270.00 unpaid").waitFor ();
  await button (page, "New invoice").click ();
  await button (page, "Issue invoice for £9.00").click ();
  await button (listed (page, "Ann Daly"), "Record payment").click ();
  await field (page, "Cash").check ();
  await button (page, "Record £9.00").click ();
  await listed (page, "Ann Daly").getByText ("Paid", { exact: true }).waitFor ();
  await checkPage (page, "desk-invoice-folio");

  await staffPage (page, "Invoices");
  await link (page, "Unpaid invoices").waitFor ();
  await listed (page, "£270.00 unpaid").waitFor ();
  assert.equal (await listed (page, "£").count (), 1);
  await checkPage (page, "desk-invoices-unpaid");
  await button (page, "Record payment").click ();
  await button (page, "Record £270.00").click ();
  await page.getByText ("No invoice is unpaid.").waitFor ();
  const { payments } = await api ("GET", `/v1/bills/${ben.id}`);
  assert.deepEqual (payments.map (one => [one.tender, one.amount_minor, one.invoice]), [["transfer", 9000, 1]]);
  await link (page, "All invoices").click ();
  await listed (page, "Ann Daly").waitFor ();
}, { sample: true });

task ("D3: an invoice in the buyer's language with logo, bank details and number format is printed, mailed and saved", async () => {
  const inn = await hotel ({ role: "owner", tax_number: "GB123456789" }), ann = await inn.book ("Ann Daly", 0, 3);
  await act (ann, "charges", { name: "Mineralwasser", quantity: 3, price_minor: 350, tax_rate: 550 });
  const page = await inn.open ("/settings/invoices"), number = `RE-${date (0).slice (0, 4)}-0001`;
  await advanced (page);
  for (const [label, text] of [["Legal name", "Seaview Hotels Ltd"], ["Country code", "gb"], ["Text before the number", "RE-{year}-"],
    ["Digits of the number", "4"], ["Days to pay", "14"], ["IBAN", "GB82 WEST 1234 5698 7654 32"], ["Footer", "Company no. 123"]])
    await field (page, label).fill (text);
  await saveAll (page);
  const buffer = await link (page, "Seaview").screenshot ();
  await field (page, "Picture file").setInputFiles ({ name: "logo.png", mimeType: "image/png", buffer });
  await page.getByRole ("img", { name: "Logo on invoices" }).evaluate (image => image.decode ());
  await checkPage (page, "owner-invoices");

  await page.goto (`/staff/${inn.id}/bookings/${ann.id}`);
  await button (page, "New invoice").click ();
  for (const [label, text] of [["Company or name", "Müller GmbH"], ["Address", "Markt 1\n53111 Bonn"], ["Country code", "DE"]])
    await field (page, label).fill (text);
  await field (page, "Language of the invoice").selectOption ("Deutsch");
  await button (page, "Issue invoice for £280.50").click ();
  assert.ok ((await exported (page, "E-invoice")).some (line => line.includes (`<cbc:ID>${number}<`)));
  await button (page, "Send by mail").click ();
  await field (page.getByRole ("dialog"), "E-mail").fill ("buchhaltung@example.com");
  await button (page.getByRole ("dialog"), "Send").click ();
  await listed (page, "Mail to buchhaltung@example.com").waitFor ();
  for (const [name, path] of [["printed", await link (page, `Print invoice ${number}`).getAttribute ("href")], ["shown", `/invoices/${inn.id}/1`]]) {
    await page.goto (path);
    assert.match (await page.getByRole ("article").innerText (),
      /^Rechnung RE-[^]*Seaview Hotels Ltd[^]*Double\s+3\s+75,00\s+225,00\s+20 %\s+270,00[^]*Zahlbar bis[^]*IBAN: GB82[^]*Company no/);
    await page.getByRole ("article").locator (".logo").waitFor ();
    await checkPage (page, `invoice-${name}`);
  }
});

task ("D5: the month's lines are exported with account numbers for the accountant", async () => {
  const inn = await hotel ({ role: "owner" }), ann = await inn.book ("Ann Daly", 0, 1);
  await api ("POST", "/v1/payments", { about: ann.id, way: "desk" });
  const page = await inn.open ("/settings/invoices");
  await advanced (page);
  for (const [account, use] of [["4300", "Any sale"], ["1600", "Cash"]]) {
    await button (page, "Add ledger account").click ();
    await field (page, "Account number").last ().fill (account);
    await field (page, "Used for").last ().selectOption (use);
  }
  await saveAll (page);
  await checkPage (page, "owner-accounts");
  await staffPage (page, "Reports");
  await link (page, "Export lists").click ();
  assert.deepEqual ((await exported (page, "Export Accounting lines")).map (line => line.split (",").slice (2).join ()), [
    "account,kind,name,amount,tax_rate,net,tax,currency",
    '"4300","item","Double",90.00,20.00,75.00,15.00,"GBP"',
    '"1600","cash","Payment at the desk",-90.00,,,,"GBP"']);
});

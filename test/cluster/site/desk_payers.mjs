// Whose money it is, at the desk.
import assert from "node:assert/strict";
import { api, checkPage, task } from "./browser.mjs";
import { button, field, hotel, stored } from "./desk_hotel.mjs";

const closed = page => page.getByRole ("dialog").waitFor ({ state: "detached" });

task ("a firm takes over a part of the room, and the guest's deposit stays the guest's", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 0, 2);
  await api ("POST", "/v1/payments", { about: booking.id, way: "desk", amount_minor: 9000 });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "New invoice").click ();
  await field (page, "Company or name").fill ("Acme");
  await page.getByText ("Invoice only a part of a line").click ();
  await page.getByLabel (/^Part of/).fill ("150");
  await page.getByLabel (/^Somebody else's/).check ();
  await checkPage (page, "desk-whose-money");
  await button (page, "Issue invoice for £150.00").click ();
  await closed (page);
  const { bill } = await api ("GET", `/v1/bills/${booking.id}`);
  assert.deepEqual ([bill.separate_due_minor, bill.credit_minor], [15000, 6000]);
});

task ("a guest who has paid everything gets an invoice for their firm without a question", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 0, 2);
  await api ("POST", "/v1/payments", { about: booking.id, way: "desk", amount_minor: 18000 });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "New invoice").click ();
  await field (page, "Company or name").fill ("Acme");
  await button (page, "Issue invoice for £180.00").click ();
  await closed (page);
  const [invoice] = (await api ("GET", `/v1/invoices?about=${booking.id}`)).invoices;
  assert.deepEqual ([invoice.buyer_name, invoice.due_minor, invoice.separate], ["Acme", 0, undefined]);
});

task ("a payment gets its real method, and its credit moves to the next stay", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 0, 2), next = await inn.book ("Bob Hale", 5, 7);
  await api ("POST", "/v1/payments", { about: booking.id, way: "desk", amount_minor: 20000, advance: true });
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Entered by mistake").click ();
  await page.getByLabel ("Card terminal").check ();
  await checkPage (page, "desk-mistake");
  await button (page, "Correct the method").click ();
  await closed (page);
  await button (page, "Move money").click ();
  await field (page, "Find the other booking").fill ("Bob");
  await page.getByRole ("radio", { name: /Bob Hale/ }).check ();
  await checkPage (page, "desk-move-money");
  await page.getByRole ("dialog").getByRole ("button", { name: "Move money" }).click ();
  await closed (page);
  assert.equal ((await stored (next)).due_minor, 16000);
  assert.equal ((await api ("GET", `/v1/bills/${booking.id}`)).payments[0].tender, "terminal");
});

task ("a guest pays only the bar, and the rest is written off", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 0, 2);
  await api ("POST", `/v1/reservations/${booking.id}/charges`, { name: "Bar", price_minor: 3000 });
  for (const step of ["check-in", "check-out"]) await api ("POST", `/v1/reservations/${booking.id}/${step}`, {});
  const page = await inn.open (`/bookings/${booking.id}`);
  await button (page, "Take payment").click ();
  await page.getByText ("Pay only some lines").click ();
  await page.getByRole ("checkbox", { name: /Bar/ }).check ();
  await checkPage (page, "desk-some-lines");
  await button (page, "Record £30.00 in cash").click ();
  await button (page, "Write off £180.00 (Guest)").click ();
  await button (page, "Write it off").click ();
  await button (page, "Make £180.00 due again (Guest)").waitFor ();
  await checkPage (page, "desk-written-off");
  assert.equal ((await stored (booking)).due_minor, 0);
});

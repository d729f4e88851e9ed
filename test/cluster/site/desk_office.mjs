// The till, settings for all room types, and the staff pages in other languages.
import assert from "node:assert/strict";
import { account, api, checkPage, settled, task, visit } from "./browser.mjs";
import { act, button, field, hotel, link, offer, row, told } from "./desk_hotel.mjs";
import { bookTable, dish, member, order, restaurant, tables } from "./restaurant.mjs";
import { staffPage } from "./staff_bar.mjs";

const dialog = page => page.getByRole ("dialog").last ();

task ("D5: a clerk closes a shift with a float, a refund, a mistake and missing cash", async () => {
  const inn = await hotel (), booking = await inn.book ("Ann Daly", 0, 4);
  const pay = (amount_minor, tender) => api ("POST", "/v1/payments", { about: booking.id, way: "desk", amount_minor, tender });
  const user = await account ();
  await api ("POST", `/v1/providers/${inn.id}/members`, { members: [{ login: user.login, role: "staff" }] });
  const page = await inn.open (`/bookings/${booking.id}`, { user });
  await button (page, "Take payment").click ();
  await field (page, "Amount received").fill ("100");
  await button (page, "Record £100.00 in cash").click ();
  await button (page, "Refund").click ();
  await field (page, "Amount to refund").fill ("15");
  await button (page, "Refund £15.00").click ();
  await told (page, "The refund of £15.00 is recorded.");
  const mistake = await pay (3000);
  await button (page, "Refund").nth (1).waitFor ();
  await api ("POST", `/v1/payments/${mistake.id}/reverse`, {});
  await pay (5000, "terminal");

  await staffPage (page, "Till");
  await row (page, `${user.login}Cash£100.00£15.00£0.00£85.00`).waitFor ();
  await row (page, "Cash£30.00£0.00£30.00£0.00").waitFor ();
  await row (page, "Card terminal£50.00").waitFor ();
  await button (page, "Count the cash").click ();
  await field (page, "Float").fill ("150");
  await field (page, "Counted cash").fill ("233");
  await pay (1000);
  await row (page, "Cash£40.00").waitFor ();
  await button (page, "Close the shift").click ();
  await page.getByText ("Meanwhile cash has moved").waitFor ();
  await checkPage (page, "desk-till-count");
  await field (page, "Counted cash").fill ("243");
  await button (page, "Close the shift").click ();
  assert.match (await page.locator ("details").innerText (),
    /Closing 1.*Expected cash\s+£245.00\s+Counted cash\s+£243.00\s+Difference\s+-£2.00/s);
  await page.getByText ("Expected cash£150.00").waitFor ();
  await checkPage (page, "desk-till");
});

task ("D11: extras and terms are set once for all room types", async () => {
  const extra = code => ({ code, name: code, price_minor: 900, per: "night" });
  const inn = await hotel ({ role: "owner", terms: { extras: [extra ("parking")], terms: { deposit: { kind: "percent", value: 30 } } } });
  const loft = await offer (inn.id, "Loft", [], { extras: [extra ("sauna")], rate_plans: [{ code: "spa", name: "Spa", includes: ["sauna"] }],
    terms: { no_show: { kind: "nights", value: 1 } }, policy: { guests: true, cancel_fee_minor: 500 } });
  const others = [await offer (inn.id, "Hall", [], { kind: "hall" }), await offer (inn.id, "Annex", [], { currency: "EUR" })];
  const read = id => api ("GET", `/v1/offers/${id}`), codes = async id => ((await read (id)).extras ?? []).map (({ code }) => code);
  const page = await inn.open (`/settings/offers/${inn.double}?tab=extras`);
  const apply = async () => {
    await button (page, "Apply to all room types").click ();
    await button (page, "Replace").click ();
  };
  await apply ();
  await page.getByText (/^Loft: /).waitFor ();
  assert.deepEqual (await codes (inn.suite), [], "a refusal changes no room type");
  await api ("PATCH", `/v1/offers/${loft}`, { rate_plans: null });
  await apply ();
  await told (page, "Applied to 2 other offers.");
  await checkPage (page, "owner-extras-for-all");
  assert.deepEqual (await Promise.all ([inn.suite, loft, ...others].map (codes)), [["parking"], ["parking"], [], []]);
  assert.equal ((await read (loft)).terms.deposit, undefined);

  await link (page, "Terms and rules").click ();
  await field (page, "Deposit: percent").fill ("40");
  await field (page, "Apply to all room types").check ();
  await button (page, "Save").click ();
  await button (page, "Replace").click ();
  await page.getByText ("All changes are saved.").waitFor ();
  const { terms, policy } = await read (loft);
  assert.deepEqual ([terms.deposit.value, terms.no_show, policy.cancel_fee_minor, policy.guests], [40, undefined, undefined, true]);
});

task ("D12: the desk works in German, French and Spanish, and guests do not download its texts", async () => {
  const inn = await hotel ({ doubles: ["11"] });
  await act (await inn.book ("Ann Daly", -1, 0), "check-in");
  await inn.book ("Jo Müller", 0, 2);
  const page = await inn.open ("/today", { locale: "de-DE" });
  assert.match (await row (page, "Jo Müller").innerText (), /(Mo|Di|Mi|Do|Fr|Sa|So)\., \d+\. .*2 Nächte.*180,00\s£/s);
  await link (page, "Jo Müller").click ();
  await button (page, "Kassieren").click ();
  assert.equal (await field (page, "Erhaltener Betrag").inputValue (), "180,00");
  await field (page, "Erhaltener Betrag").fill ("80,50");
  await button (dialog (page), "80,50 £ bar verbuchen").click ();
  await page.getByText ("Saldo99,50 £").waitFor ();
  assert.equal (await page.getByText ("Warteliste").count (), 0);
  await page.getByRole ("button", { name: /^Check-in/ }).click ();
  await page.getByText ("Dort ist noch ein anderer Gast eingecheckt.").waitFor ();
  await link (page, "Zimmerplan").click ();
  await field (page, "Sprache").selectOption ("Français");
  await button (page, "Fermer temporairement").waitFor ();
  await field (page, "Langue").selectOption ("Español");
  await button (page, "Cerrar temporalmente").waitFor ();

  const [catalogue] = await Promise.all ([page.waitForResponse (/\/es-.*\.json$/), page.goto ("/")]);
  const texts = await catalogue.json ();
  assert.deepEqual ([texts["My business"], texts["Room plan"]], ["Mi negocio", undefined]);
  await link (page, "Mi negocio").click ();
  await link (page, "Ayuda").waitFor ();
}, { sample: true });

task ("D12: the staff pages fit the screen in German, and have no English left", async () => {
  const inn = await hotel ({ role: "owner" }), booking = await inn.book ("Jo Müller", 0, 2), house = await restaurant ();
  await bookTable (await tables (house, 4, ["1", "2"]), "Rossi", 2, "19:00", "20:30");
  await order (house, "Okri", [await dish (house, "Suppe", 700)]);
  const look = async (page, id, paths) => {
    for (const path of paths) {
      await page.goto (`/staff/${id}/${path}`);
      await settled (page);
      assert.doesNotMatch (await page.locator ("body").innerText (), /\b(the|and|your|is)\b|[{}]|##|\[object/i, path);
      await checkPage (page, `german-${path.replace (/\w{32}/, "one").replace (/\W/g, "-")}`);
    }
  };
  await look (await inn.open ("/today", { locale: "de-DE" }), inn.id, [
    "today", "plan", "bookings", `bookings/${booking.id}`, "new", "housekeeping", "rates", "reports", "settings",
    ...["details", "offers", "staff", "calendars", "import"].map (name => `settings/${name}`),
    ...["units", "extras", "terms", "prices", "advanced"].map (tab => `settings/offers/${inn.double}?tab=${tab}`)]);
  await look (await visit ("/", { user: await member (house, "owner"), locale: "de-DE" }), house.id,
    ["tables", "kitchen", "dishes", "orders", "settings/menu", "settings/tables", "settings/hours", "settings/delivery"]);
});

// Invoices as pages and files, and reports whose pages the gateway joins.
// @ts-check
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { resolve } from "node:path";
import { test } from "node:test";
import { admin, call, good, hotel, person } from "./door.mjs";

const { UblReader } = createRequire (resolve (process.env.BIN ?? "build", "npm/package.json")) ("einvoicing");

const at = await hotel (), ann = await person (), bob = await person ();
await good ("PATCH", `/v1/providers/${at.provider}`, { token: admin, body: { address: "1 Quay\n<b>Dover</b>" } });

const book = async (/** @type {string} */ from, /** @type {string} */ to) =>
  (await good ("POST", "/v1/reservations", { token: ann.token, body: { mode: "book", items: [{ offer: at.room, from, to }] } })).json.id;
const stay = await book ("2047-01-01", "2047-01-03");

test ("a printed invoice shows people's text as text, and only to those who may read it", async () => {
  const body = { about: stay, buyer_name: "=<script>alert(1)</script>", note: "\"><img src=x>" };
  await good ("POST", "/v1/invoices", { token: admin, body });
  const path = `/v1/invoices/${at.provider}/1.html`, { text, headers } = await good ("GET", path, { token: ann.token });
  assert.match (headers.get ("content-security-policy") ?? "", /default-src 'none'/);
  assert.match (text, /<h1>Invoice 1<\/h1>.*&#60;script&#62;.*2047-01-01.*2047-01-02.*Double.*<th>Due<\/th>.*180\.00/s);
  assert.doesNotMatch (text, /<script|<img|<b>/);
  assert.equal ((await call ("GET", path, { token: bob.token })).code, 404);
  assert.equal ((await call ("GET", `/v1/invoices/${at.provider}/1/credit.html`, { token: admin })).code, 404);
});

test ("a file or a page of invoices has all of them, whatever the page size", async () => {
  await good ("POST", `/v1/invoices/${at.provider}/1/credit`, { token: admin, body: {} });
  await good ("POST", "/v1/invoices", { token: admin, body: { about: stay, buyer_name: "Ann Daly" } });
  const query = `?about=${stay}&page_size=1`, token = ann.token;
  assert.equal ((await good ("GET", "/v1/invoices" + query, { token })).json.invoices.length, 1);
  const page = (await good ("GET", "/v1/invoices.html" + query, { token })).text;
  assert.deepEqual (page.match (/(?<=<h1>)[^<]+/g), ["Invoice 1", "Credit note 2", "Invoice 3"]);
  const file = await good ("GET", "/v1/invoices.csv" + query, { token });
  assert.equal (file.text.trimEnd ().split ("\r\n").length, 4);
  assert.match (file.text, /"'=<script>.*,-18000,/s);
  assert.equal (file.headers.get ("link"), null);
  assert.match ((await good ("GET", "/v1/invoices.html" + query, { token: bob.token })).text, /There are no invoices/);
});

test ("an independent reader finds the sums of electronic invoices and credit notes, to the cent", async () => {
  assert.equal ((await call ("GET", `/v1/invoices/${at.provider}/1.xml`, { token: admin })).json.reason, "NOT_ELECTRONIC");
  const { provider, room } = await hotel (), token = admin;
  const post = async (/** @type {string} */ path, /** @type {object} */ body) => (await good ("POST", path, { token, body })).json;
  const cents = (/** @type {number} */ amount) => Math.round (amount * 100) + 0;
  await good ("PATCH", `/v1/providers/${provider}`, { token, body: { address: "1 Quay\nDover", tax_number: "GB123456789" } });
  await post (`/v1/providers/${provider}/invoice-settings`, { country: "GB", number_prefix: "A-", iban: "GB82 WEST 1234 5698 7654 32" });
  await good ("PUT", `/v1/providers/${provider}/promotions/SEVEN`, { token, body: { discount: { percent: 7 } } });
  for (let month = 1; month <= 6; month++) {
    const { id: about } = await post ("/v1/reservations", { mode: "book", promotion_code: "SEVEN",
      items: [{ offer: room, from: `2047-0${month}-01`, to: `2047-0${month}-04` }] });
    for (let i = 1; i <= 7; i++)
      await post (`/v1/reservations/${about}/charges`, { name: `Bar ${i}`, quantity: i, price_minor: 37 * i + 101 * month, tax_rate: i % 2 ? 1900 : 550 });
    await post ("/v1/payments", { about, way: "desk", amount_minor: 1001 * month });
    const { number } = await post ("/v1/invoices", { about, buyer_name: "Müller & <Söhne>\u0001", buyer_country: "DE" });
    await post (`/v1/invoices/${provider}/${number}/credit`, {});
  }
  const { invoices } = (await good ("GET", `/v1/invoices?provider=${provider}`, { token })).json;
  assert.equal (invoices.length, 12);
  for (const invoice of invoices) {
    const { text } = await good ("GET", `/v1/invoices/${provider}/${invoice.number}.xml`, { token });
    const read = await new UblReader ().read (text), sign = invoice.credits ? -1 : 1;
    assert.deepEqual ([read.id.toPrimitive (), read.buyer.legalName, read.precedingInvoiceReference?.[0].id],
      [invoice.label, "Müller & <Söhne>", invoice.credits_label]);
    let total = 0;
    for (const [index, tax] of read.taxes.entries ()) {
      let net = 0;
      for (const line of read.lines.filter ((/** @type {any} */ one) => one.tax.percent === tax.percent)) {
        assert.equal (cents (line.price * line.quantity / (line.baseQuantity?.value ?? 1)), cents (line.netAmount));
        net += cents (line.netAmount);
      }
      const { tax_rate, net_minor, tax_minor } = invoice.taxes[index];
      assert.deepEqual ([cents (tax.percent), net, cents (tax.taxableAmount), cents (sign * tax.taxAmount)],
        [tax_rate, sign * net_minor, sign * net_minor, tax_minor]);
      total += net + cents (tax.taxAmount);
    }
    assert.equal (total, sign * invoice.total_minor);
    const payable = cents (Number (/PayableAmount[^>]*>([^<]*)/.exec (text)?.[1]));
    assert.deepEqual ([total - cents (read.paidAmount ?? 0), payable], Array (2).fill (invoices[(invoice.credits ?? invoice.number) - 1].due_minor));
  }
});

/** A German hotel, and a way to invoice a new booking of it. @param {object} [terms] */
async function seller (terms = {}) {
  const { provider } = await hotel (), token = admin;
  const post = async (/** @type {string} */ path, body = {}) => (await good ("POST", `/v1/${path}`, { token, body })).json;
  await good ("PATCH", `/v1/providers/${provider}`, { token, body: { address: "1 Quay", tax_number: "St.-Nr. 12/345/67890" } });
  await post (`providers/${provider}/invoice-settings`, { country: "DE", exemption_note: "City tax" });
  const { id: offer } = await post ("offers", { provider, kind: "room", name: "Loft", price_minor: 30000, currency: "EUR", tax_rate: 700,
    bucket_kind: "night", from: "2020-01-01", to: "2200-01-01", capacity: 99, ...terms });
  const xml = async (/** @type {number} */ number) => (await good ("GET", `/v1/invoices/${provider}/${number}.xml`, { token })).text;
  const from = new Date (Date.now () + 5 * 86400000).toISOString ().slice (0, 10);
  const reserve = async () => (await post ("reservations", { mode: "book", items: [{ offer, from }] })).id;
  const issue = async (/** @type {any} */ more = {}) => {
    const issued = await post ("invoices", { about: more.about ?? await reserve (), buyer_name: "Works", buyer_address: "2 Lane", ...more });
    return { ...issued, xml: await xml (issued.number) };
  };
  return { provider, post, xml, reserve, issue };
}

test ("only a VAT identifier is stated as one", async () => {
  const { issue } = await seller ();
  for (const [typed, stated] of [["de987654321", "DE987654321"], ["USt-IdNr. DE 987 654 321", "DE987654321"], ["ATU12345678 (UID)", "ATU12345678"],
    ["CHE-123.456.789 MWST", "CHE123456789MWST"], ["NL123456789B01", "NL123456789B01"], ["RS123456789", "RS123456789"],
    ["SIRET 12345678900012"], ["VAT No. 123456789"], ["ID 123456789"], ["DE12345"], ["x"]]) {
    const { xml } = await issue ({ buyer_tax_number: typed });
    assert.equal (/CompanyID>([^<]+)<\S+\s*<cac:TaxScheme>\s*<cbc:ID>VAT/.exec (xml)?.[1], stated, typed);
  }
});

test ("a credit note cancels only what was unpaid, also after a later payment and when it is automatic", async () => {
  const { provider, post, xml, reserve, issue } = await seller (), about = await reserve ();
  await issue ({ about });
  await post ("payments", { about, way: "desk", amount_minor: 10000 });
  await post (`invoices/${provider}/1/credit`);
  await issue ({ about });
  await post ("payments", { about, way: "desk", amount_minor: 5000 });
  await post (`reservations/${about}/cancel`);
  const documents = await Promise.all ([1, 2, 3, 4].map (xml));
  assert.deepEqual (documents.map (text => Number (/PayableAmount[^>]*>([^<]*)/.exec (text)?.[1])), [300, 200, 200, 150]);
});

test ("a currency or a rate that the official rules reject is listed as missing", async () => {
  for (const [terms, missing] of [[{}], [{ currency: "RMB" }, ["valid_currency"]], [{ currency: "BGN" }, ["valid_currency"]],
    [{ tax_rate: 40 }, ["valid_tax_rate"]]])
    assert.deepEqual ((await (await seller (terms)).issue ()).missing, missing);
});

test ("fees and tips without VAT do not get the reason of other lines", async () => {
  const reason = (/** @type {any} */ { xml }) => /ExemptionReason>([^<]*)/.exec (xml)?.[1] ?? "";
  const fee = async (/** @type {number} */ tax_rate, more = {}) => {
    const { post, reserve, issue } = await seller ({ tax_rate, terms: { cancellation: [{ hours_before: 240, kind: "percent", value: 50 }] } });
    const about = await reserve ();
    await post (`reservations/${about}/cancel`);
    return reason (await issue ({ about, ...more }));
  };
  assert.match (await fee (700, { fee_tax_rate: 0 }), /^Cancellation.* not subject to VAT\.$/);
  assert.equal (await fee (0), "City tax", "a fee that has the rate of an exempt night has its reason too");
  const { post, reserve, issue } = await seller (), about = await reserve ();
  await post (`reservations/${about}/charges`, { name: "Tax", price_minor: 300, tax_rate: 0 });
  await post ("payments", { about, way: "desk", amount_minor: 1000, tip_minor: 500 });
  assert.equal (reason (await issue ({ about })), "Tips are not subject to VAT. Other lines: City tax");
});

test ("a report of several pages is one response, with a tag that covers every page", async () => {
  for (const name of ["Single", "Suite"])
    await good ("POST", "/v1/offers", { token: admin, body: { provider: at.provider, currency: "GBP", kind: "room", name, price_minor: 1,
      bucket_kind: "night", from: "2047-01-01", to: "2048-01-01", capacity: 1 } });
  const base = `/v1/reports/${at.provider}/occupancy`, query = "?first_day=2047-01-01&last_day=2047-12-31&by_offer=true";
  const { json, headers } = await good ("GET", base + query, { token: admin });
  assert.equal (json.days.length, 3 * 365);
  assert.equal (json.page_token, undefined);
  const double = json.totals.find ((/** @type {any} */ row) => row.name === "Double");
  assert.deepEqual ([double.available, double.sold, double.adr_minor, double.revpar_minor], [730, 2, 9000, 25]);
  const lines = (await good ("GET", `${base}.csv${query}`, { token: admin })).text.trim ().split ("\r\n");
  assert.equal (lines.length, 1 + 3 * 365 + 3);
  assert.equal (lines[0], "day,name,available,sold,no_shows,occupancy,revenue,adr,revpar,currency");
  assert.ok (lines.includes ('"total","Double",730,2,0,0.27,180.00,90.00,0.25,"GBP"'));

  const known = { token: admin, headers: { "if-none-match": headers.get ("etag") ?? "" } };
  assert.equal ((await call ("GET", base + query, known)).code, 304);
  await good ("POST", `/v1/reservations/${stay}/move`, { token: admin, body: { items: [{ offer: at.room, from: "2047-01-02", to: "2047-01-04" }] } });
  assert.equal ((await call ("GET", base + query, known)).code, 200, "the totals are the same, but the first days are not");
  assert.equal ((await call ("GET", `${base}${query}&page_token=x`, { token: admin })).json.field, "page_token");
});

// Mail about a hall and a band. Every story runs with both on one shard, and on two.
import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { test } from "node:test";
import { ask, beside, provider, random, until, worker } from "./rig.mjs";
import { mailServer } from "./smtp.mjs";

const { url, mails } = await mailServer ({});
await worker ("--mail", url, "--mail-from", "town@example.com", "--site", "https://book.example.com");
const address = () => `${random (6)}@example.com`;
const to = ({ email }) => [...new Map (mails.filter (one => one.to === email).map (one => [one.id, one])).values ()];
const mail = (who, subject) => until (() => to (who).find (one => one.subject.endsWith (subject)), `a mail: ${subject}`);
const text = async (who, subject) => (await mail (who, subject)).text;
const subjects = who => to (who).map (one => one.subject.split (": ")[1]).sort ();
const day = Math.floor (Date.now () / 86400000) + 100;
const itemsOf = (...businesses) => businesses.map (({ offer }) => ({ offer, first: day }));
const shardOf = id => JSON.parse (execFileSync (`${process.env.BIN}/maitre`, ["cluster", "where", "--id", id, "--json"])).shard;

async function user () {
  const login = `user${random (4)}`, password = "open sesame";
  await ask ("auth.Register", { login, password }, "");
  return { login, token: (await ask ("auth.Login", { login, password }, "")).access_token };
}
const staff = { hall: await user (), band: await user () }, { token } = await user ();

async function business (kind, name, more, fits = () => true) {
  const email = address (), id = await provider ({ name, email }), offer = beside (id);
  if (!fits (id))
    return business (kind, name, more, fits);
  await ask ("catalog.AddMembers", { provider: id, members: [{ login: staff[kind].login, role: "staff" }] });
  await ask ("catalog.PutOffer", { offer, provider: id, kind, name: `The ${kind}`, price_minor: 1000, currency: "CHF",
    bucket_kind: "night", first_bucket: day, last_bucket: day + 9, capacity: 1, ...more });
  await until (async () => (await ask ("work.Open", { about: id })).cursor, "a worker that reads the feed");
  const own = () => until (async () => (await ask ("reserve.List", { provider: id })).reservations?.[0]?.reservation, "its part");
  return { id, email, offer, own,
    pay: async () => ask ("pay.Create", { payment: beside (await own ()), about: await own (), provider: id, way: "desk" }),
    call: async (method, request) => ask (method, { reservation: await own (), ...request }, staff[kind].token) };
}
await business ("band", "Spare Strings", { price_minor: 1 });
await business ("hall", "Spare Barn", { price_minor: 1 });

async function book (businesses, mode, language = "en", more = {}) {
  const reservation = beside (businesses[0].id), email = address ();
  const items = itemsOf (...businesses);
  await ask ("reserve.Create", { reservation, mode, items, contact: { email, language }, ...more }, token);
  return { reservation, email, call: (method, more) => ask (method, { reservation, ...more }, token) };
}

function story (name, more, tell, ofBand = more) {
  for (const together of [true, false])
    test (`${name}, on ${together ? "one shard" : "two shards"}`, async () => {
      const hall = await business ("hall", "Tithe Barn", more), shard = shardOf (hall.id);
      await tell (hall, await business ("band", "Blue Notes", ofBand, id => (shardOf (id) === shard) === together));
    });
}

async function bookAndPay (hall, band) {
  const couple = await book ([hall, band], "book");
  await mail (couple, "your booking");
  assert.match (await text (hall, "new booking"), /Joint booking with: Blue Notes/);
  assert.match (await text (band, "new booking"), /Joint booking with: Tithe Barn/);
  await hall.pay ();
  await band.pay ();
  return couple;
}

story ("the band withdraws", {}, async (hall, band) => {
  const couple = await bookAndPay (hall, band);
  await band.call ("reserve.Cancel", { reason: "Illness" });
  const { subject, text, calendar } = await mail (couple, "part of your booking was cancelled");
  assert.match (text, /Cancelled by: Blue Notes\s+Reason: Illness\s+No longer booked: The band\s+You will be refunded: CHF 10.00/);
  assert.match (text, /You keep the rest:\s+The hall[^]*free on that date:\s+Spare Strings/);
  assert.ok (text.includes (`/bookings/${couple.reservation}`));
  assert.deepEqual (calendar.match (/STATUS:\w+/g), ["STATUS:CONFIRMED", "STATUS:CANCELLED"]);
  assert.match (subject, /^Blue Notes: /);
  const notice = await mail (hall, "withdrawn from a joint booking");
  assert.match (notice.text, /No longer taking part: Blue Notes\s+Your part has not changed:\s+The hall/);
  assert.doesNotMatch (notice.text, /Illness|CHF/);
  assert.deepEqual (subjects (band), ["new booking"]);
  await couple.call ("reserve.Move", { items: itemsOf (hall, band) });
  await until (() => to (band).length === 2, "a mail to the band that returns");
  assert.deepEqual (subjects (band), ["new booking", "new booking"]);
  assert.match ((await mail (hall, "has joined a booking")).text, /Now taking part: Blue Notes/);
});

story ("the hall withdraws, and then the band", {}, async (hall, band) => {
  const couple = await bookAndPay (hall, band);
  await hall.call ("reserve.Cancel");
  assert.match (await text (couple, "part of your booking was cancelled"), /by: Tithe Barn[^]*refunded: CHF 10.00[^]*The band[^]*Spare Barn/);
  assert.match (await text (band, "withdrawn from a joint booking"), /No longer taking part: Tithe Barn/);
  await band.call ("reserve.Cancel", { reason: "No stage" });
  assert.match (await text (couple, ": your booking was cancelled"), /by: Blue Notes\s+Reason: No stage/);
});

story ("the band withdraws from a hold", {}, async (hall, band) => {
  const couple = await book ([hall, band], "hold", "de");
  await band.call ("reserve.Release", { reason: "Krank" });
  assert.match (await text (couple, "Teil Ihrer Buchung wurde storniert"), /Storniert von: Blue Notes\s+Grund: Krank/);
});

story ("a cancellation has both refunds", {}, async (hall, band) => {
  const couple = await bookAndPay (hall, band);
  await couple.call ("reserve.Cancel");
  assert.match (await text (couple, "was cancelled"), /refunded: CHF 20.00/);
});

const FEE = { terms: { cancellation: [{ hours_before: 8000, kind: "percent", value: 10 }] } };
for (const leaver of ["hall", "band"])
  for (const how of ["withdraws", "is dropped"])
    story (`the ${leaver} ${how}, and the other desk does not see its fee`, FEE, async (hall, band) => {
      const couple = await book ([hall, band], "book"), [gone, rest] = leaver === "hall" ? [hall, band] : [band, hall];
      const move = (...businesses) => couple.call ("reserve.Move", { items: businesses.map (({ offer }) => ({ offer, first: day + 1 })) });
      await move (hall, band);
      await mail (gone, "changed a booking");
      await (how === "withdraws" ? gone.call ("reserve.Cancel") : move (rest));
      await couple.call ("reserve.Cancel");
      const fees = /Fees: CHF (\S+)/, notice = await text (rest, "has cancelled");
      assert.ok (fees.exec (await text (couple, ": your booking was cancelled"))[1] > 2);
      for (const [, amount] of notice.matchAll (/(?:Fees|Left to pay): CHF (\S+)/g))
        assert.equal (amount, "2.00");
    });

story ("a booking keeps its hours", { use: { resources: ["Stage"], day_period: { from_minute: 1080, to_minute: 1380 } } }, async (hall, band) => {
  const couple = await bookAndPay (hall, band), email = address ();
  for (const { offer } of [hall, band])
    await ask ("catalog.PatchOffer", { offer, use: { resources: ["Stage"], day_period: { from_minute: 600, to_minute: 720 } } });
  await ask ("reserve.Update", { reservation: couple.reservation, contact: { email } });
  assert.match (await text ({ email }, "your booking"), /The hall.*18:00 - 23:00\s+.*The band.*18:00 - 23:00/);
});

story ("the band declines", { policy: { approval: true } }, async (hall, band) => {
  const couple = await book ([hall, band], "request");
  await Promise.all ([mail (couple, "your request"), mail (hall, "new request"), mail (band, "new request")]);
  await band.call ("reserve.Decide", { decision: "decline", reason: "On tour" });
  assert.match (await text (couple, "was declined"), /Declined by: Blue Notes\s+Reason: On tour/);
  assert.doesNotMatch (await text (hall, "a joint request was declined"), /On tour/);
  assert.deepEqual ([to (couple).length, to (hall).length, to (band).length], [2, 2, 1]);
});

story ("the band offers another price", { policy: { approval: true } }, async (hall, band) => {
  const couple = await book ([hall, band], "request");
  const [{ number }] = (await band.call ("reserve.Get")).reservation.items;
  await hall.call ("reserve.Decide", { decision: "approve" });
  await band.call ("reserve.Decide", { decision: "approve", prices: [{ number, agreed_price_minor: 1500 }] });
  assert.match (await text (couple, "a new price for your request"),
    /Offer from: Blue Notes\s+Price in your request: CHF 10.00\s+New price: CHF 15.00[^]*Total: CHF 25.00[^]*accept the offer by \w+ \d+/);
  await couple.call ("reserve.Confirm");
  await Promise.all ([mail (couple, "your booking"), mail (hall, "new booking"), mail (band, "new booking")]);
});

story ("a couple waits", {}, async (hall, band) => {
  const first = await book ([band], "hold"), couple = await book ([hall, band], "waitlist");
  await first.call ("reserve.Release");
  await mail (couple, "available for you");
  await couple.call ("reserve.Confirm");
  await Promise.all ([mail (couple, "your booking"), mail (hall, "new booking"), mail (band, "new booking")]);
  assert.deepEqual ([couple, hall, band].map (subjects), [["a place is available for you", "your booking"], ["new booking"], ["new booking"]]);
});

story ("the hall moves its item", {}, async (hall, band) => {
  const couple = await book ([hall, band], "book");
  await mail (couple, "your booking");
  await band.pay ();
  await hall.call ("reserve.Move", { items: [{ offer: hall.offer, first: day + 1 }] });
  const { subject, text } = await mail (couple, "has changed");
  assert.match (text, /now on different dates[^]*Left to pay: CHF 10.00/);
  assert.equal (subject, "Blue Notes, Tithe Barn: your booking has changed");
  await couple.call ("reserve.Move", { items: [hall, band].map (({ offer }) => ({ offer, first: day + 1 })) });
  const next = await until (() => to (couple).filter (one => one.subject === subject)[1], "a mail about the second move");
  assert.doesNotMatch (next.text, /different dates/);
  await mail (band, "changed a booking");
  assert.doesNotMatch ([hall, band].flatMap (subjects).join (), /joined/);
});

story ("a band joins after another has withdrawn", {}, async (hall, band) => {
  const first = await business ("band", "Old Brass", {}, id => shardOf (id) === shardOf (hall.id));
  const couple = await book ([hall, first], "book");
  await first.call ("reserve.Cancel");
  await couple.call ("reserve.Move", { items: itemsOf (hall, band) });
  await Promise.all ([mail (band, "new booking"), mail (hall, "has joined a booking")]);
  await couple.call ("reserve.Cancel");
  await mail (band, "has cancelled");
  assert.deepEqual (subjects (band), ["a guest has cancelled", "new booking"]);
});

for (const [decision, subject] of [["approve", "new booking"], ["decline", "a joint request was declined"]])
  story (`only the hall is asked, and it ${decision}s`, { policy: { approval: true } }, async (hall, band) => {
    await book ([hall, band], "request");
    assert.match (await text (hall, "new request"), /Total: CHF 10.00[^]*Please approve or decline/);
    assert.match (await text (band, "new request"), /Total: CHF 10.00[^]*You do not need to answer/);
    await hall.call ("reserve.Decide", { decision, reason: "Private" });
    assert.doesNotMatch (await text (band, subject), /Private/);
  }, {});

story ("a request adds a band", {}, async (hall, band) => {
  const { reservation } = await book ([hall], "book");
  const couple = await book ([band], "request", "en", { replaces: reservation, pay_later: true });
  assert.match (await text (couple, "your request"), /Total: CHF 10.00[^]*Change to booking: /);
  assert.match (await text (band, "new request"), /add you to an existing booking.\s+Deposit, due once .*: CHF 2.00/);
  await band.call ("reserve.Decide", { decision: "approve", deposit_later: true });
  assert.match (await text (couple, "was approved"), /confirm the change by [^]*Deposit, due once .*: CHF 2.00/);
  await ask ("reserve.Move", { reservation, items: itemsOf (hall, band) }, token);
  assert.match (await text (hall, "has joined a booking"), /Now taking part: Blue Notes/);
}, { terms: { deposit: { kind: "percent", value: 20 } } });

story ("the band learns of a new hall", {}, async (hall, band) => {
  const couple = await bookAndPay (hall, band);
  await hall.call ("reserve.Cancel");
  await couple.call ("reserve.Move", { items: itemsOf (band, await business ("hall", "Corn Exchange")) });
  const notice = await text (band, "has joined a booking");
  assert.match (notice, /Now taking part: Corn Exchange\s+The band/);
  assert.ok (notice.includes (`/staff/${band.id}/bookings/${await band.own ()}`));
});

story ("a request for another date keeps the agreed price, and its fee is waived", FEE, async (hall, band) => {
  const { reservation } = await bookAndPay (hall, band);
  await band.call ("reserve.Move", { items: [{ offer: band.offer, first: day, agreed_price_minor: 700 }] });
  const couple = await book ([band], "request", "en", { replaces: reservation, items: [{ offer: band.offer, first: day + 1 }] });
  assert.match (await text (couple, "your request"), /Total: CHF 7.00[^]*change fees/);
  assert.match (await text (band, "new request"), /Total: CHF 7.00/);
  await band.call ("reserve.Decide", { reservation: couple.reservation, decision: "approve", waive_fee: true });
  const approval = await text (couple, "was approved");
  assert.match (approval, /waived by: Blue Notes/);
  assert.doesNotMatch (approval, /Offer from|change fees/);
});

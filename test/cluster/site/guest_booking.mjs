// Guests find something and book it.
import assert from "node:assert/strict";
import { gzipSync } from "node:zlib";
import { account, api, checkPage, cluster, password, responseBody, settled, task, unique, visit } from "./browser.mjs";
import { addPhoto, book, business, card, checkOut, datesOf, fillContact, follow, inDays, offer, press, see, seeHeading,
  select, stay, storedBooking, visitByPhone, zone } from "./guest_town.mjs";

const CONFIRMED = "Your booking is confirmed";
const steps = { cancellation: [{ hours_before: 48, kind: "percent", value: 50 }], deadline_hour: 18 };

task ("G1: search by dates and party, see only what is free, sort and filter", async () => {
  const town = unique ("Whitby"), address = `2 Quay Street, ${town}`;
  const [cheap, dear, full] = await Promise.all (["Anchor", "Belvedere", "Crown"].map (name => business ("hotel", name, { address })));
  await offer (cheap, "Family room", { people: 4, terms: steps });
  await offer (dear, "Double", { price_minor: 15000 });
  await book ([stay (await offer (full, "Loft", { people: 4, capacity: 1 }), 31)]);
  await addPhoto (`providers/${cheap.id}`, "hotel.webp");
  const page = await visitByPhone ("/");
  await seeHeading (page, "Places to stay");
  await checkPage (page, "guest-home");
  await page.getByLabel ("Place or name").fill (town);
  await page.getByLabel ("Arrival").fill (inDays (30));
  await page.getByLabel ("Departure").fill (inDays (32));
  await page.getByLabel ("Children").selectOption ("1");
  await page.getByLabel ("Age of child 1").selectOption ("5");
  await press (page, "Search");
  await see (page, "£200.00");
  const found = page.getByRole ("article"), names = () => found.getByRole ("heading").allTextContents ();
  assert.deepEqual (await names (), ["Anchor", "Belvedere"]);
  assert.match (await found.first ().innerText (), /Free cancellation until .*18:00/);
  assert.match (await found.last ().innerText (), /2 × Double[^]*£600\.00/);
  await found.first ().getByRole ("img", { name: "The view" }).waitFor ();
  await checkPage (page, "guest-results");
  await page.getByLabel ("Sort by").selectOption ("Highest price");
  await found.first ().getByText ("Belvedere").waitFor ();
  await page.getByLabel ("Highest total").fill ("250");
  await press (page, "Apply");
  await found.first ().getByText ("Anchor").waitFor ();
  assert.deepEqual (await names (), ["Anchor"]);
  await follow (page, "Anchor");
  await see (page, /Total prices for .*2\snights.*2 adults, 1 child/);
  await page.goto (`/search${datesOf (30, 2)}&text=${town}nowhere`);
  await see (page, "Nothing is free for this search");
  await checkPage (page, "guest-results-empty");
});

task ("G2: a business's page shows photos, address, telephone, hours and offers in under 150 KB", async () => {
  const times = [{ days: ["monday", "tuesday"], from_minute: 540, to_minute: 1320 }];
  const hotel = await business ("hotel", "Seaview <b>", { description: "A quiet house above the harbour.", opening: { times } });
  await addPhoto (`offers/${await offer (hotel, "Double", { description: "A king-size bed and a view of the bay." })}`, "double.webp");
  for (const picture of ["hotel.webp", "double.webp"]) await addPhoto (`providers/${hotel.id}`, picture);
  for (const path of ["/", hotel.path]) {
    const page = await visitByPhone ("about:blank", { locale: "de-DE" }), sizes = [];
    page.on ("response", response => response.request ().resourceType () !== "image" &&
      sizes.push (responseBody (response).then (body => gzipSync (body).length)));
    await page.goto (path, { waitUntil: "networkidle" });
    await settled (page);
    const bytes = (await Promise.all (sizes)).reduce ((sum, size) => sum + size);
    console.log (`${path} takes ${bytes} bytes in ${sizes.length} responses`);
    assert.ok (bytes > 20000 && bytes < 150000, `${path} takes ${bytes} bytes`);
  }
  const page = await visitByPhone (hotel.path);
  await seeHeading (page, "Seaview <b>");
  await see (card (page, "Double"), "£100.00");
  assert.equal (await page.getByRole ("link", { name: "+44 1632 960001" }).getAttribute ("href"), "tel:+441632960001");
  assert.match (await page.getByRole ("main").innerText (), /2 Quay Street[^]*Tuesday\s+0?9:00 – 22:00\s+Wednesday\s+Closed/);
  assert.equal (await page.getByRole ("img", { name: "The view" }).count (), 3);
  await checkPage (page, "guest-business");
  await page.goto ((await business ("other", "Not yet open")).path);
  await see (page, "Nothing can be booked online here");
  await checkPage (page, "guest-business-empty");
}, { sample: true });

task ("G3: book a rate plan with extras and a promotion code, without an account", async () => {
  const hotel = await business ("hotel", "Seaview");
  await addPhoto (`offers/${await offer (hotel, "Double", { terms: steps,
    rate_plans: [{ code: "saver", name: "Saver", percent: -10, terms: { cancellation: [{ kind: "percent", value: 100 }] } }],
    extras: [{ code: "breakfast", name: "Breakfast", price_minor: 1200, per: "person_night" }] })}`, "double.webp");
  await api ("PUT", `/v1/providers/${hotel.id}/promotions/SPRING`, { discount: { amount_minor: 800, currency: "GBP" } });
  const page = await visitByPhone (hotel.path + datesOf (30, 2));
  await see (page.getByRole ("group", { name: "Saver" }), "Non-refundable");
  await select (page, "Double", "Saver");
  await see (page.getByRole ("region", { name: "Your selection" }), "£180.00");
  await checkPage (page, "guest-business-selected");
  await follow (page, "Continue");
  await page.getByLabel ("Breakfast").check ();
  await fillContact (page);
  await page.getByText ("I have a promotion code").click ();
  await page.getByLabel ("Promotion code").fill ("winter");
  await page.keyboard.press ("Enter");
  await see (page, "This promotion code is not valid.");
  await page.getByLabel ("Promotion code").fill ("spring");
  await press (page, "Apply");
  await see (page, "You can pay at the hotel.");
  await checkPage (page, "guest-checkout");
  await page.getByRole ("button", { name: "Book for £220.00" }).dblclick ();
  await seeHeading (page, CONFIRMED);
  const { guest, contact, total_minor, items: [item] } = await storedBooking (page);
  assert.deepEqual ([guest, total_minor, item.rate_plan, item.extras[0].code], [true, 22000, "saver", "breakfast"]);
  assert.deepEqual (contact, { name: "Ann Daly", email: "ann@example.com", telephone: "01632 960002", language: "en" });
  assert.equal ((await api ("GET", `/v1/reservations?provider=${hotel.id}`)).reservations.length, 1);
  await page.goto (`${hotel.path}/book`);
  await see (page, "You have not selected anything yet.");
  assert.equal (await page.getByRole ("link", { name: "View booking" }).count (), 0);
  await checkPage (page, "guest-checkout-empty");
}, { sample: true });

task ("G4: a price that has changed is shown and must be accepted again", async () => {
  const hotel = await business ("hotel", "Seaview"), room = await offer (hotel, "Double");
  const page = await checkOut (hotel, "Double");
  await see (page, "Book for £200.00");
  await api ("PATCH", `/v1/offers/${room}`, { price_minor: 12000 });
  await press (page, "Book for £200.00");
  await see (page, "The price has just changed");
  assert.deepEqual ((await api ("GET", `/v1/reservations?provider=${hotel.id}`)).reservations, []);
  await press (page, "Book for £240.00");
  await seeHeading (page, CONFIRMED);
  assert.equal ((await storedBooking (page)).total_minor, 24000);
});

task ("G6: book two room types at once while a node and the gateway are killed", async () => {
  const hotel = await business ("hotel", "Seaview");
  await offer (hotel, "Double");
  await offer (hotel, "Single", { price_minor: 6000, people: 1 });
  const page = await visitByPhone (hotel.path + datesOf (30, 2));
  await select (page, "Double");
  await page.getByLabel ("Adults").selectOption ("1");
  await press (page, "Show prices");
  await see (card (page, "Single"), "£120.00");
  await select (page, "Single");
  await follow (page, "Continue");
  await fillContact (page);
  await see (page, "Book for £320.00");
  await Promise.all ([cluster ("kill", "2"), cluster ("kill", "gateway")]);
  await press (page, "Book for £320.00");
  await cluster ("start", "gateway");
  await page.getByRole ("heading", { name: CONFIRMED }).waitFor ({ timeout: 60000 });
  await cluster ("start", "2");
  const { reservations } = await api ("GET", `/v1/reservations?provider=${hotel.id}`);
  assert.deepEqual (reservations.map (({ items }) => items.map (item => item.adults)), [[2, 1]]);
});

task ("G6: book a hotel and a band together, on the first day on which both are free", async () => {
  const name = unique ("Quartet");
  const hotel = await business ("hotel", "Seaview"), band = await business ("band", name);
  const room = await offer (hotel, "Suite", { capacity: 1 });
  const gig = await offer (band, "Evening", { kind: "band", capacity: 1, people: undefined, price_minor: 50000 });
  await book ([stay (room, 31, 2)]);
  await book ([stay (gig, 33)]);
  const page = await visitByPhone (hotel.path + datesOf (30, 1));
  await select (page, "Suite");
  await follow (page, "Continue");
  await follow (page, "Add another business");
  await press (page, "Change search");
  await page.getByLabel ("Place or name").fill (name);
  await press (page, "Search");
  await follow (page, name);
  await select (page, "Evening");
  await follow (page, "Continue");
  await fillContact (page);
  await see (page, "Book for £600.00");
  await book ([stay (gig, 30)]);
  await press (page, "Book for £600.00");
  await see (page, /Sold out/);
  assert.equal ((await api ("GET", `/v1/reservations?provider=${hotel.id}&state=confirmed`)).reservations.length, 1);
  await checkPage (page, "guest-checkout-sold-out");
  const tried = new Set ();
  page.on ("request", request => request.url ().includes ("/quote") && tried.add (request.postDataJSON ().items[0].from));
  await press (page, "Find the first free day");
  await see (page, "We have changed your dates.");
  assert.deepEqual ([...tried], [inDays (34)], "only the day that was found is quoted");
  await press (page, "Book for £600.00");
  await seeHeading (page, CONFIRMED);
  assert.deepEqual ((await storedBooking (page)).items.map (item => [item.offer, item.from]), [[room, inDays (34)], [gig, inDays (34)]]);
  await see (page, `Due to ${name}`);
  await checkPage (page, "guest-booking-joint");
});

task ("G9: join the waiting list for a sold-out room, and take the place when it comes", async () => {
  const hotel = await business ("hotel", "Seaview");
  const rival = await book ([stay (await offer (hotel, "Suite", { capacity: 1 }), 30, 2)]);
  const page = await visitByPhone (hotel.path + datesOf (30, 2));
  await see (card (page, "Suite"), "Sold out");
  await checkPage (page, "guest-business-sold-out");
  await press (page, "Join the waiting list");
  await fillContact (page);
  await press (page, "Join the waiting list");
  await see (page, "You are number 1 on the list.");
  await checkPage (page, "guest-booking-waiting");
  await api ("POST", `/v1/reservations/${rival.id}/cancel`, {});
  await seeHeading (page, "A place has become free");
  await press (page, "Book for £200.00");
  await seeHeading (page, CONFIRMED);
  assert.equal ((await storedBooking (page)).state, "confirmed");
});

task ("G10: book a court by the hour, and request a hall in half hours", async () => {
  const name = unique ("Club"), times = [{ from_minute: 480, to_minute: 1320 }];
  const club = await business ("sports_club", name, { opening: { times } });
  const timed = { from: `${inDays (-1)}T00:00:00Z`, to: `${inDays (40)}T00:00:00Z`, capacity: 1, people: undefined, price_minor: 1500 };
  await offer (club, "Court 1", { ...timed, kind: "sport", bucket_kind: "hour" });
  await offer (club, "Hall", { ...timed, kind: "hall", bucket_kind: "slot", slot_minutes: 30, policy: { approval: true } });
  const page = await visitByPhone ("/");
  await press (page, "Courts");
  await page.getByLabel ("Place or name").fill (name);
  await page.getByLabel ("Date").fill (inDays (5));
  await press (page, "Search");
  await see (page, /19:00 – 20:00/);
  await follow (page, name);
  const court = card (page, "Court 1");
  await court.getByLabel ("Duration").selectOption ("2 hours");
  await press (court, "18:00 £30.00");
  await press (court, "Continue");
  await fillContact (page);
  await press (page, "Book for £30.00");
  await seeHeading (page, CONFIRMED);
  const { items: [{ from, to }] } = await storedBooking (page);
  const clock = time => new Date (time).toLocaleString ("sv", { timeZone: zone });
  assert.deepEqual ([clock (from), clock (to)], [`${inDays (5)} 18:00:00`, `${inDays (5)} 20:00:00`]);

  await page.goto (`${club.path}?from=${inDays (5)}`);
  await court.getByRole ("button", { name: "19:00 Taken" }).waitFor ();
  await press (card (page, "Hall"), "10:30 £30.00");
  assert.equal (await card (page, "Hall").getByRole ("button", { name: /^0?7:00/ }).count (), 0); // before it opens
  await press (card (page, "Hall"), "Add another time");
  await checkPage (page, "guest-business-hours");
  await follow (page, "Continue");
  await page.getByLabel ("Number of guests").fill ("20");
  await fillContact (page);
  await press (page, "Request for £30.00");
  await seeHeading (page, "Your request has been sent");
  await checkPage (page, "guest-booking-requested");
  const abroad = await visit (page.url (), { timezoneId: "Asia/Tokyo", storageState: await page.context ().storageState () });
  const deadline = new Date ((await storedBooking (page)).hold_expires_at);
  await see (abroad, `${deadline.toLocaleTimeString ("en-GB", { timeZone: zone, hour: "numeric", minute: "2-digit" })} to answer`);
  await api ("POST", `/v1/reservations/${(await storedBooking (page)).id}/decide`, { decision: "approve" });
  await seeHeading (page, CONFIRMED);
});

task ("G10: book tickets from a pool and a numbered seat", async () => {
  const venue = await business ("other", "Playhouse"), plain = { people: undefined, price_minor: 2000 };
  await offer (venue, "Standing", { ...plain, kind: "other", bucket_kind: "pool", from: undefined, to: undefined, capacity: 50 });
  await offer (venue, "Stalls", { ...plain, kind: "seat", bucket_kind: "slot", from: "1", to: "21", capacity: 1 });
  const page = await visitByPhone (venue.path);
  await select (page, "Standing");
  await press (card (page, "Stalls"), "7");
  await select (page, "Stalls", "Number 7");
  await checkPage (page, "guest-business-undated");
  await follow (page, "Continue");
  await card (page, "Standing").getByText ("Change").click ();
  await page.getByLabel ("Quantity").selectOption ("3");
  await fillContact (page);
  await press (page, "Book for £80.00");
  await seeHeading (page, CONFIRMED);
  const { items: [tickets, seat] } = await storedBooking (page);
  assert.deepEqual ([tickets.quantity, seat.from], [3, "7"]);
});

task ("G14: dates and choices survive Back, reload and login", async () => {
  const { login, id } = await account (), hotel = await business ("hotel", "Seaview");
  await offer (hotel, "Double", { policy: { guests: false }, extras: [{ code: "car", name: "Parking", price_minor: 500, per: "stay" }] });
  const page = await visitByPhone (hotel.path);
  await page.getByLabel ("Arrival").fill (inDays (30));
  await page.getByLabel ("Departure").fill (inDays (33));
  await press (page, "Show prices");
  await see (page, "£300.00");
  await select (page, "Double");
  await follow (page, "Continue");
  await page.getByLabel ("Parking").check ();
  await page.goBack ();
  await page.reload ();
  await see (card (page, "Double"), "Selected");
  assert.equal (await page.getByLabel ("Departure").inputValue (), inDays (33));
  await follow (page, "Continue");
  await see (page, "You need an account for this.");
  await follow (page.getByRole ("main"), "Log in");
  await page.getByLabel ("Login").fill (login);
  await page.getByLabel ("Password", { exact: true }).fill (password);
  await press (page, "Log in");
  await fillContact (page);
  await page.reload ();
  await press (page, "Book for £305.00");
  await seeHeading (page, CONFIRMED);
  const { customer, contact } = await storedBooking (page);
  assert.deepEqual ([customer, contact.name], [id, "Ann Daly"]);
});

const words = {
  "de-DE": ["Auswählen", "Weiter", "Name", "E-Mail", /^Zahlungspflichtig buchen für 200,00\s£$/, "Ihre Buchung ist bestätigt"],
  "fr-FR": ["Choisir", "Continuer", "Nom", "E-mail", /^Réserver pour 200,00\s£/, "Votre réservation est confirmée"],
  "es-ES": ["Elegir", "Continuar", "Nombre", "Correo electrónico", /^Reservar por 200,00\sGBP$/, "Su reserva está confirmada"],
  "en-US": ["Select", "Continue", "Name", "E-mail", /^Book for £200\.00$/, CONFIRMED],
};

task ("G17: book in German, French, Spanish and English", async () => {
  const hotel = await business ("hotel", "Seaview");
  await offer (hotel, "Double", { terms: steps });
  for (const [locale, [choose, next, name, email, button, confirmed]] of Object.entries (words)) {
    const page = await visitByPhone (hotel.path + datesOf (30, 2), { locale });
    await press (page, choose);
    await follow (page, next);
    await page.getByLabel (name, { exact: true }).fill ("Ann Daly");
    await page.getByLabel (email, { exact: true }).fill ("ann@example.com");
    await press (page, button);
    await seeHeading (page, confirmed);
    assert.equal ((await storedBooking (page)).contact.language, locale.slice (0, 2));
    if (locale === "de-DE") await checkPage (page, "guest-booking-german");
  }
});

// What the tests of weddings share: a hall, a band, a couple, and the steps of their desks.
import { api, unique } from "./browser.mjs";
import { book, follow, inDays, offer, press, see, stay, visitByPhone } from "./guest_town.mjs";
import { enter } from "./owner_helpers.mjs";
import { tenth, venue, withWallet } from "./venue.mjs";

export const APPROVAL = { policy: { approval: true } }, DEPOSIT = { terms: { deposit: { kind: "percent", value: 20 } } };
export const FEE = { terms: { cancellation: [{ hours_before: 8000, kind: "percent", value: 10 }] } };
export const REASON = "Reason for the guest (optional)", CHANGED = "Your booking has been changed.";
export const contact = { name: "Ann Daly", venue: "The old barn" };

/** A hall for £900 and a band for £500, both with these terms. */
export async function wedding (apart, terms) {
  const group = apart ? undefined : unique ("group"), shards = new Set ();
  async function seller (kind, price_minor, more) {
    const made = await venue (kind === "hall" ? "conference_hall" : kind, { group });
    const { shard } = await api ("GET", `/v1/cluster/where?id=${made.id}`);
    if (apart && shards.has (shard)) return seller (kind, price_minor, more);
    shards.add (shard);
    return { ...made, offer: await offer (made, kind === "hall" ? "Barn" : "Evening", { kind, price_minor, capacity: 1, people: undefined, ...more }) };
  }
  const hall = await seller ("hall", 90000, terms), band = await seller ("band", 50000, terms), user = await withWallet (200000);
  async function reserve (mode, day = tenth) {
    const { id } = await book ([stay (hall.offer, day), stay (band.offer, day)], user.token, { mode, contact, pay_later: mode === "request" || undefined });
    return visitByPhone (`/bookings/${id}`, { user });
  }
  const spare = (kind, day, more) => seller (kind, 40000, { from: inDays (day), to: inDays (day + 1), ...more });
  return { hall, band, user, reserve, spare };
}

/** The desk's page of its only booking in this list. */
export async function deskOf (business, list = "/bookings") {
  const desk = await business.staff (list);
  await follow (desk, "Ann Daly");
  return desk;
}
export const requestAt = business => deskOf (business, "/today?list=requests");

export async function offerPrice (desk, price) {
  await press (desk, "Other price");
  await enter (desk, { "Agreed price per day": price, [REASON]: "It is high season" });
  await press (desk, "Send the offer");
  await see (desk, "Your offer is sent");
}

export async function withdraw (business, open = "Cancel booking", submit = "Cancel the booking") {
  const desk = await deskOf (business);
  await press (desk, open);
  await enter (desk, { [REASON]: "We are ill" });
  for (const box of await desk.getByLabel ("Take this day off sale").all ()) await box.uncheck ();
  await press (desk, submit);
  return desk;
}

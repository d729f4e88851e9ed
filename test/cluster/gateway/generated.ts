// Books a room with a client that a program made of /openapi.json. Compiled beside that client, in ./client.
import { createReservation, getReservation, listOffers, login, register, type Offer } from "./client";
import { client } from "./client/client.gen";

client.setConfig ({ baseUrl: process.env.MAITRE_URL, throwOnError: true });
const body = { login: `typed${process.pid}`, password: "correct horse battery" };
await register ({ body, throwOnError: true });
const { data: session } = await login ({ body, throwOnError: true });
client.setConfig ({ auth: () => session.access_token });

const { data: list } = await listOffers ({
  query: { provider: process.argv[2], kind: "room", state: "open" }, throwOnError: true });
const room: Offer | undefined = list.offers.find ((offer) => offer.bucket_kind === "night");
if (!room)
  throw new Error ("there is no room");
const { data: booked } = await createReservation ({
  body: { mode: "book", items: [{ offer: room.id, from: "2047-09-01", to: "2047-09-03" }] },
  headers: { "Idempotency-Key": crypto.randomUUID () }, throwOnError: true });
const { data: read } = await getReservation ({ path: { id: booked.id }, throwOnError: true });
if (read.state !== "confirmed" || read.total_minor !== 2 * room.price_minor)
  throw new Error (`not booked: ${JSON.stringify (read)}`);
console.log (`booked ${room.name} for ${read.total_minor} ${read.currency}`);

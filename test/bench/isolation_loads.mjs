// The businesses and the costly requests of isolation.mjs. They are smaller copies of those in worst/largest.txt.
import { request } from "node:http";

export const CALLERS = 8;
const { MAITRE_URL: url, MAITRE_TOKEN: admin } = process.env;
const PASSWORD = "correct horse battery", LONG_TEXT = "\ufdfa".repeat (666); // each character folds to 18

const tokens = [];
const account = i => ({ login: `caller${i}`, password: PASSWORD });
const times = (count, make) => Array.from ({ length: count }, (_, i) => make (i));
const day = ahead => new Date (Date.now () + ahead * 86400000).toISOString ().slice (0, 10);

/** `json` parses the body only on demand, because this process shares its processors with the cluster. */
const send = (token, method, path, body) => new Promise ((resolve, reject) => {
  const headers = { "content-type": "application/json", ...token && { authorization: `Bearer ${token}` } };
  request (`${url}/v1${path}`, { method, headers }, answer => {
    const parts = [], json = () => JSON.parse (Buffer.concat (parts));
    answer.on ("data", part => parts.push (part)).on ("error", reject);
    answer.on ("end", () => resolve ({ status: answer.statusCode, json }));
  }).on ("error", reject).end (body && JSON.stringify (body));
});

async function post (path, body, token = admin) {
  const answer = await send (token, "POST", path, body);
  if (answer.status >= 300) throw new Error (`${path}: ${JSON.stringify (answer.json ())}`);
  return answer.json ();
}

export async function logIn () {
  for (let i = 0; i < CALLERS; i++) tokens[i] = (await post ("/login", account (i), null)).access_token;
}

/** Makes so many things, eight at a time, and returns their ids. */
async function createAll (count, path, body) {
  const ids = [];
  let next = 0;
  await Promise.all (times (8, async () => {
    for (let i; (i = next++) < count;) ids[i] = (await post (path, body (i))).id;
  }));
  return ids;
}

async function createProvider (kind, more) {
  const { id } = await post ("/providers", { kind, name: `Large ${kind}`, description: LONG_TEXT, ...more });
  await post (`/providers/${id}/members`, { members: times (CALLERS, i => ({ login: `caller${i}`, role: "owner" })) });
  return id;
}

async function createHotel () {
  const provider = await createProvider ("hotel");
  const rooms = await createAll (500, "/offers", i => ({
    provider, kind: "room", name: `Room ${i}`, description: LONG_TEXT, price_minor: 9000 + i, currency: "GBP",
    bucket_kind: "night", from: day (0), to: day (800), capacity: 100000, people: 4,
    rate_plans: times (8, k => ({ code: `p${k}`, name: "Plan", percent: -1 - k })),
  }));
  const stay = (room, first, nights) => ({ offer: rooms[room], from: day (first), to: day (first + nights) });
  const years = first => times (16, room => stay (room, first, 366));
  await createAll (8000, "/reservations", i => ({
    mode: "book", contact: { name: `Guest ${i}` }, items: [stay (16 + i % 2, 2 + i % 2 * (i % 500), 3)],
  }));
  const long = await createAll (CALLERS, "/reservations", () => ({ mode: "book", items: years (2) }));
  return { provider, long, years };
}

async function createRestaurant () {
  const provider = await createProvider ("restaurant", { opening: { times: [{ from_minute: 720, to_minute: 1380 }] } });
  const sizes = await createAll (3, "/offers", i => ({
    provider, kind: "table", name: `For ${2 + 2 * i}`, price_minor: 0, currency: "GBP", bucket_kind: "slot",
    slot_minutes: 5, from: `${day (0)}T00:00:00Z`, to: `${day (30)}T00:00:00Z`, capacity: 40, people: 2 + 2 * i,
  }));
  for (const [i, offer] of sizes.entries ())
    await post (`/offers/${offer}/units`, { units: times (40, k => ({ name: `t${40 * i + k}` })) });
  await createAll (100, `/providers/${provider}/combinations`, i => ({ tables: [`t${i}`, `t${i + 1}`] }));
  const at = slot => new Date (Date.parse (day (3)) + slot * 300000).toISOString ().replace (".000", "");
  for (let i = 0; i < 600; i++) {
    const first = 144 + i * 37 % 109, people = (2 + i % 3 * 2) * (i % 4 === 3 ? 2 : 1);
    const items = [{ offer: sizes[i % 3], from: at (first), to: at (first + 18 + i % 7), people }];
    const answer = await send (admin, "POST", "/reservations", { mode: "book", items });
    if (answer.status >= 300 && answer.status !== 409) throw new Error (JSON.stringify (answer.json ()));
  }
  return provider;
}

async function createTakeaway () {
  const provider = await createProvider ("restaurant");
  const options = times (12, a => ({ name: `o${a}`, choices: times (24, b => ({ name: `c${a}-${b}` })) }));
  const dishes = await createAll (1024, "/offers", i => ({
    provider, kind: "dish", name: `Dish ${i}`, price_minor: 500, currency: "GBP", bucket_kind: "pool",
    capacity: 1000000, options,
  }));
  await createAll (16, "/orders", i => ({
    provider, lines: times (64, k => ({ offer: dishes[64 * i + k], quantity: 1 })),
  }));
  return provider;
}

/** A load of the costliest write that can be repeated: each change of capacity asks a full waiting list. */
export async function createWaitingList () {
  const provider = await createProvider ("hotel");
  const halls = await createAll (16, "/offers", i => ({
    provider, kind: "room", name: `Hall ${i}`, description: LONG_TEXT, price_minor: 900, currency: "GBP",
    bucket_kind: "night", from: day (0), to: day (1100), capacity: 1,
    prices: times (64, k => ({ price_minor: 800, from: day (1000 + k) })),
  }));
  const items = halls.map (offer => ({ offer, from: day (9), to: day (375) }));
  await post ("/reservations", { mode: "book", items });
  await createAll (500, "/reservations", () => ({ mode: "waitlist", items }));
  let capacity = 1;
  return [caller => send (tokens[caller], "PUT", `/offers/${halls[0]}/capacity`, { capacity: ++capacity })];
}

/** In each round, a hotel with 20,000 stays gets its 1,000 rooms named, while the callers ask for its plan. */
export async function createNaming (rounds) {
  const hotels = [], units = times (1000, i => ({ name: `r${i}`, most_people: 1 + i % 4 }));
  while (hotels.length < rounds) {
    const provider = await createProvider ("hotel");
    const { id: offer } = await post ("/offers", { provider, kind: "room", name: "Room", price_minor: 900,
      currency: "GBP", bucket_kind: "night", from: day (0), to: day (100), capacity: 1000 });
    await createAll (20000, "/reservations",
      i => ({ mode: "book", items: [{ offer, from: day (1 + i % 80), to: day (5 + i % 80) }] }));
    hotels.push ({ provider, offer });
  }
  let hotel;
  return [(caller, n) => {
    if (n > 0) return send (tokens[caller], "GET", `/providers/${hotel.provider}/plan?days=62&page_size=1000`);
    hotel = hotels.pop ();
    return send (tokens[caller], "POST", `/offers/${hotel.offer}/units`, { units });
  }];
}

/** Each load is a list of functions that send a caller's nth request. The requests vary, so none shares an answer. */
export async function createLoads () {
  for (let i = 0; i < CALLERS; i++) await post ("/register", account (i), null);
  const hotel = await createHotel (), restaurant = await createRestaurant (), takeaway = await createTakeaway ();
  const get = path => (caller, n) => send (tokens[caller], "GET", path (n));
  const search = query => (caller, n) => send (null, "GET", `/search?${query (n * CALLERS + caller)}`);
  const loads = {
    reads: [
      get (n => `/providers/${restaurant}/tables?people=${5 + n % 4}&day=${day (3)}`),
      get (n => `/reservations?provider=${hotel.provider}&find=nobody${n}`),
      get (() => `/providers/${hotel.provider}/day?day=${day (2)}`),
      get (() => `/reports/${hotel.provider}/occupancy?first_day=${day (0)}&last_day=${day (1099)}&totals_only=true`),
    ],
    searches: [
      search (n => `from=${day (7)}&text=seaview${n}`),
      search (n => `from=${day (1 + n % 300)}&to=${day (366 + n % 300)}`),
    ],
    expand: [get (() => `/orders?provider=${takeaway}&expand=offer`)],
    writes: [(caller, n) => send (tokens[caller], "POST", `/reservations/${hotel.long[caller]}/move`,
      { items: hotel.years (2 + n * 191 % 400) })],
  };
  return { ...loads, mix: Object.values (loads).flat () };
}

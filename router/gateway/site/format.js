// Dates, money and states as the reader's own language writes them. Text of other people is never made into markup.

/** The number of decimals of each currency, as the cluster has answered it. @type {Map<string, number>} */
const answered = new Map ();

/** Remembers the decimals that an object of an answer gives for its currency. @param {any} value */
export function noteDecimals (value) {
  if (typeof value?.currency === "string" && Number.isInteger (value.decimals)) answered.set (value.currency, value.decimals);
}

/** Browsers differ from ISO 4217 for currencies such as HUF, so their number is used only until the cluster has given its own.
 * @param {string} currency */
const decimalsOf = currency => answered.get (currency) ??
  new Intl.NumberFormat ("en", { style: "currency", currency }).resolvedOptions ().maximumFractionDigits ?? 2;

/**
 * @param {number} minor
 * @param {string} currency ISO 4217
 */
export function money (minor, currency) {
  try {
    const digits = decimalsOf (currency);
    return new Intl.NumberFormat (undefined, { style: "currency", currency, minimumFractionDigits: digits, maximumFractionDigits: digits })
      .format (minor / 10 ** digits);
  } catch {
    return `${minor} ${currency}`;
  }
}

/** The other way round: what a person typed as an amount, in minor units; NaN when it is none.
 * @param {string} text
 * @param {string} currency */
export function minorUnits (text, currency) {
  if (!/^\d+([.,]\d+)?$/.test (text.trim ())) return NaN;
  return Math.round (Number (text.trim ().replace (",", ".")) * 10 ** decimalsOf (currency));
}

/** An amount as people type it: 950 -> "9.50".
 * @param {number} minor
 * @param {string} currency */
export function decimal (minor, currency) {
  const digits = decimalsOf (currency);
  return (minor / 10 ** digits).toFixed (digits);
}

/** "2027-01-31" or a time; nights and hours are the provider's, on its clocks, not those of where the reader sits.
 * @param {string} iso
 * @param {Intl.DateTimeFormatOptions} [options]
 * @param {string} [zone] */
export function date (iso, options = { weekday: "short", day: "numeric", month: "short", year: "numeric" }, zone = "UTC") {
  const day = iso.length === 10, at = new Date (day ? iso + "T00:00:00Z" : iso);
  return Number.isNaN (at.getTime ()) ? iso : new Intl.DateTimeFormat (undefined, { ...options, timeZone: day ? "UTC" : zone }).format (at);
}

/** @param {string} iso @param {string} [zone] */
export const hour = (iso, zone) => date (iso, { weekday: "short", day: "numeric", month: "short", hour: "numeric", minute: "2-digit" }, zone);

/** What clocks of the zone show, as "2027-03-28 09:00:00".
 * @param {string | number} at @param {string} [zone] */
const shown = (at, zone = "UTC") => new Intl.DateTimeFormat ("sv", { timeZone: zone, dateStyle: "short", timeStyle: "medium" }).format (new Date (at));

/** The day of a night or an hour on the provider's clocks.
 * @param {string | undefined} iso @param {string} [zone] */
export const dayOf = (iso, zone) => !iso || iso.length <= 10 ? iso : shown (iso, zone).slice (0, 10);

/** What the clocks there show: "19:30". @param {string} iso @param {string} [zone] */
export const clockOf = (iso, zone) => shown (iso, zone).slice (11, 16);

/** The first time of a day on those clocks at which a slot of so many minutes begins.
 * `startMinute` is the offer's. A new offer has none yet, and begins at midnight.
 * @param {string} day @param {string} [zone] @param {number} [minutes] @param {number} [startMinute] */
export function firstTime (day, zone, minutes = 60, startMinute = undefined) {
  const midnight = Date.parse (day + "T00:00:00Z");
  let at = midnight;
  for (let i = 0; i < 2; i++) at = midnight - (Date.parse (shown (at, zone).replace (" ", "T") + "Z") - at);
  const step = minutes * 60000, phase = startMinute === undefined ? at : startMinute * 60000;
  return new Date (Math.ceil ((at - phase) / step) * step + phase).toISOString ().slice (0, 19) + "Z";
}

/** When something happened, in the reader's own time.
 * @param {string} iso */
export const moment = iso => new Intl.DateTimeFormat (undefined, { dateStyle: "medium", timeStyle: "short" }).format (new Date (iso));

/** @param {string} iso @param {number} days */
export function addDays (iso, days) {
  const at = new Date (iso + "T00:00:00Z");
  at.setUTCDate (at.getUTCDate () + days);
  return at.toISOString ().slice (0, 10);
}

/** @param {string} from @param {string} to */
export const daysBetween = (from, to) => Math.round ((Date.parse (to) - Date.parse (from)) / 86400000);

/** How long an hour or a timed slot of an offer lasts; 0: it is booked by the night, or has no time.
 * @param {any} offer @returns {number} */
export const minutesOf = offer => offer.bucket_kind === "hour" ? 60 : offer.slot_minutes ?? 0;

/** How many nights, hours or other buckets of an offer lie between them.
 * @param {any} offer @param {string} from @param {string} to */
export const length = (offer, from, to) => !from || !to ? 0 : offer.bucket_kind === "night" ? daysBetween (from, to)
  : minutesOf (offer) ? Math.round ((Date.parse (to) - Date.parse (from)) / 60000 / minutesOf (offer)) : Number (to) - Number (from);

export const today = () => new Date (Date.now () - new Date ().getTimezoneOffset () * 60000).toISOString ().slice (0, 10);

/** @param {number} count @param {string} one @param {string} [many] */
export const count = (count, one, many = one + "s") => `${count} ${count === 1 ? one : many}`;

/** @param {{ name: string }} a @param {{ name: string }} b */
export const byName = (a, b) => a.name.localeCompare (b.name);

/** As a sentence: "sold out; take another day" -> "Sold out; take another day."
 * @param {string} text */
export const sentence = text => text.charAt (0).toUpperCase () + text.slice (1) + (/[.?!]$/.test (text) ? "" : ".");

/** "in_transit" -> "In transit"
 * @param {string} word */
export const words = word => word.charAt (0).toUpperCase () + word.slice (1).replaceAll ("_", " ");

/**
 * What was booked: "3 nights, 24 to 27 December".
 * @param {{ from?: string, to?: string, quantity?: number, people?: number }} item
 * @param {any} offer
 */
export function span (item, offer) {
  const units = item.quantity && item.quantity > 1 ? `${item.quantity} × ` : "", people = item.people ? ", " + count (item.people, "person", "people") : "";
  if (offer.bucket_kind === "night" && item.from && item.to) {
    return `${units}${count (daysBetween (item.from, item.to), "night")}, ${date (item.from)} to ${date (item.to)}${people}`;
  }
  if (minutesOf (offer) && item.from && item.to) {
    const minutes = length (offer, item.from, item.to) * minutesOf (offer);
    return `${units}${minutes % 60 ? count (minutes, "minute") : count (minutes / 60, "hour")} from ${hour (item.from, offer.zone)}${people}`;
  }
  if (offer.bucket_kind === "slot" && item.from) return `${units}slot ${item.from}`;
  return `${item.quantity ?? 1} ×`;
}

// One offer: a calendar of what is free, the price of what is chosen, and the button that books it.
import { read } from "../api.js";
import { addDays, count, date, daysBetween, firstTime, length, minutesOf, money, span, today } from "../format.js";
import { Act, html, Loaded, Title, Trouble, useLive, useLoad, useState } from "../ui.js";
import { BookButtons, useBook } from "./book.js";
import { per } from "./browse.js";

const DAY_HOURS = 24;

/** Monday first, as most of the world prints it.
 * @param {string} first */
const weekday = first => (new Date (first + "T00:00:00Z").getUTCDay () + 6) % 7;

/** @param {{ offer: any, from: string, to: string, wanted: number, choose: (from: string, to: string) => void }} props */
function Nights ({ offer, from, to, wanted, choose }) {
  const [month, setMonth] = useState ((from || today ()).slice (0, 7) + "-01");
  const next = addDays (month, 32).slice (0, 7) + "-01", last = addDays (month, -1).slice (0, 7) + "-01";
  const begin = month < offer.from ? offer.from : month, end = next > offer.to ? offer.to : next;
  const nights = useLive (begin < end ? `/v1/offers/${offer.id}/availability?from=${begin}&to=${end}` : "");
  const press = (/** @type {string} */ day) => {
    if (from && !to && day > from) choose (from, day);
    else choose (day, "");
  };
  return html`<section aria-label="Calendar">
    <div class="months">
      <button type="button" class="secondary outline" disabled=${last < today ().slice (0, 7) + "-01"} onClick=${() => setMonth (last)} aria-label="The month before">‹</button>
      <h2 aria-live="polite">${date (month, { month: "long", year: "numeric" })}</h2>
      <button type="button" class="secondary outline" disabled=${next >= offer.to} onClick=${() => setMonth (next)} aria-label="The next month">›</button>
    </div>
    <${Loaded} of=${begin < end ? nights : { data: { rows: [] } }}>${(/** @type {{ rows: any[] }} */ { rows }) => {
      const left = new Map (rows.map (row => [row.at, row.free]));
      const days = Array.from ({ length: daysBetween (month, next) }, (_, i) => addDays (month, i));
      return html`<div class="calendar">
        ${[0, 1, 2, 3, 4, 5, 6].map (i => html`<span class="weekday" aria-hidden="true">${date (addDays ("2024-01-01", i), { weekday: "short" })}</span>`)}
        ${days.map ((day, i) => {
          const units = left.get (day) ?? 0, inside = day === from || (day > from && day < to), leaving = from && !to && day > from;
          const full = units < wanted;
          return html`<button type="button" key=${day} class=${"day" + (full && day >= today () ? " full" : "") + (inside ? " chosen" : "")}
            data-column=${i === 0 ? weekday (day) + 1 : undefined}
            disabled=${day < today () || (full && !leaving)} aria-pressed=${inside ? "true" : "false"} onClick=${() => press (day)}>
            <b>${Number (day.slice (8))}</b><span class="quiet"> ${date (day, { month: "long", year: "numeric" })}, ${date (day, { weekday: "long" })}: </span>
            <small>${!left.has (day) || day < today () ? "\u00a0" : full ? "full" : units}</small><span class="quiet">${full ? "" : " free"}</span></button>`;
        })}</div>`;
    }}</${Loaded}>
    <p class="hint">${!from ? "Choose the first night." : !to ? "Now choose the day of leaving." : ""}</p>
    <div class="grid">
      <label>Arrive<input type="date" value=${from} min=${today ()} max=${addDays (offer.to, -1)} onChange=${(/** @type {any} */ event) => choose (event.target.value, to > event.target.value ? to : "")} /></label>
      <label>Leave<input type="date" value=${to} min=${from ? addDays (from, 1) : today ()} max=${offer.to} onChange=${(/** @type {any} */ event) => choose (from, event.target.value)} /></label>
    </div></section>`;
}

/** Hours, or slots of so many minutes.
 * @param {{ offer: any, from: string, to: string, wanted: number, choose: (from: string, to: string) => void }} props */
function Hours ({ offer, from, to, wanted, choose }) {
  const [day, setDay] = useState (today ()), minutes = minutesOf (offer), unit = minutes === 60 ? 1 : minutes;
  const first = (/** @type {string} */ of) => firstTime (of, offer.zone, minutes, offer.start_minute ?? 0);
  const hours = useLive (`/v1/offers/${offer.id}/availability?from=${first (day)}&to=${first (addDays (day, 1))}`);
  const after = (/** @type {string} */ at, /** @type {number} */ more) => new Date (Date.parse (at) + more * minutes * 60000).toISOString ().slice (0, 19) + "Z";
  const hoursWanted = length (offer, from, to) || 1;
  return html`<section aria-label="Hours">
    <div class="grid">
      <label>Day<input type="date" value=${day} min=${today ()} onChange=${(/** @type {any} */ event) => event.target.value && setDay (event.target.value)} /></label>
      <label>${unit === 1 ? "Hours" : "Minutes"}<input type="number" min=${unit} step=${unit} max=${DAY_HOURS * unit} value=${hoursWanted * unit} onInput=${(/** @type {any} */ event) =>
        from && event.target.value >= unit && choose (from, after (from, Math.round (Number (event.target.value) / unit)))} disabled=${!from} /></label>
    </div>
    <${Loaded} of=${hours}>${(/** @type {{ rows: any[] }} */ { rows }) => html`${rows.every (row => row.past || row.shut) && html`<p>Nothing is left on this day. Choose another.</p>`}
      <div class="hours">${rows.filter (row => !row.past && !row.shut).map (row => {
      const at = Date.parse (row.at), inside = at >= Date.parse (from) && at < Date.parse (to), full = row.free < wanted;
      return html`<button type="button" key=${row.at} class=${"day" + (full ? " full" : "") + (inside ? " chosen" : "")} disabled=${full}
        aria-pressed=${inside ? "true" : "false"} onClick=${() => choose (row.at, after (row.at, hoursWanted))}>
        ${date (row.at, { hour: "numeric", minute: "2-digit" }, offer.zone)}<span class="quiet">${full ? " taken" : " free"}</span></button>`;
    })}</div>`}</${Loaded}></section>`;
}

/** @param {{ offer: any, from: string, choose: (from: string, to: string) => void, wanted: number }} props */
function Slots ({ offer, from, choose, wanted }) {
  const slots = useLive (`/v1/offers/${offer.id}/free?quantity=${wanted}&limit=60`);
  return html`<${Loaded} of=${slots}>${(/** @type {{ at: string[] }} */ { at }) => at.length === 0 ? html`<p>Everything is taken.</p>`
    : html`<div class="hours">${at.map (slot => html`<button type="button" key=${slot} class=${"day" + (slot === from ? " chosen" : "")}
      aria-pressed=${slot === from ? "true" : "false"} onClick=${() => choose (slot, String (Number (slot) + 1))}>${slot}</button>`)}</div>`}</${Loaded}>`;
}

/** Chooses a span of an offer; also for moving a booking.
 * @param {{ offer: any, from: string, to: string, wanted: number, choose: (from: string, to: string) => void }} props */
export function Chooser (props) {
  const view = minutesOf (props.offer) ? Hours : { night: Nights, slot: Slots }[/** @type {"night" | "slot"} */ (props.offer.bucket_kind)];
  return view ? html`<${view} ...${props} />` : null;
}

/** @param {{ id: string, session: import ("../app.js").Session }} props */
export function OfferPage ({ id, session }) {
  const searched = new URLSearchParams (location.hash.split ("?")[1]); // a search result links here with its stay
  const [chosen, setChosen] = useState ({ from: searched.get ("from") ?? "", to: searched.get ("to") ?? "" });
  const [quantity, setQuantity] = useState (Number (searched.get ("quantity")) || 1);
  const offer = useLoad (async () => {
    const found = await read ("/v1/offers/" + id);
    const seller = await read ("/v1/providers/" + found.provider);
    return { ...found, seller, zone: seller.zone };
  }, [id]);
  const book = useBook (offer.reload), [note, setNote] = useState ("");
  return html`<${Loaded} of=${offer} whole>${(/** @type {any} */ data) => {
    const { from, to } = chosen, pool = data.bucket_kind === "pool", units = pool ? 1 : length (data, from, to), ready = units > 0;
    const item = { offer: id, ...(pool ? {} : { from, to }), quantity };
    const refusal = /** @type {any} */ (book.action.error)?.problem;
    const instead = refusal?.next_free ?? refusal?.earliest_free;
    return html`<${Title} name=${data.name}>${data.seller.name} · ${money (data.price_minor, data.currency)} ${per (data)}</${Title}>
      ${data.description && html`<p>${data.description}</p>`}
      ${data.state !== "open" && html`<p class="trouble">This is not for sale at the moment.</p>`}
      <div class="booking">
        <${Chooser} offer=${data} from=${from} to=${to} wanted=${quantity} choose=${(/** @type {string} */ a, /** @type {string} */ b) => { setChosen ({ from: a, to: b }); book.action.clear (); }} />
        <aside>
          <label>How many<input type="number" min="1" max="99" value=${quantity} onInput=${(/** @type {any} */ event) => setQuantity (Math.max (1, Number (event.target.value) || 1))} /></label>
          <label>A word to ${data.seller.name}<textarea rows="2" maxlength="1000" value=${note} onInput=${(/** @type {any} */ event) => setNote (event.target.value)}></textarea></label>
          <p aria-live="polite">${ready ? span (item, data) : "Choose a time first."}</p>
          <${Trouble} error=${book.action.error}>${instead && html`<br/>Free from ${date (instead, undefined, data.zone)}.`}</${Trouble}>
          ${refusal?.reason === "SOLD_OUT" && html`<${Act} action=${book.action} class="secondary" onClick=${() => book.press ("waitlist", item, note)}>Wait for it</${Act}>`}
          <${BookButtons} book=${book} offer=${data} session=${session} ready=${ready} item=${item} note=${note} back=${"/offers/" + id} />
          <p><small>${data.policy?.approval && `${data.seller.name} answers each request. `}${data.policy?.least_buckets > 1 && `At least ${count (data.policy.least_buckets, minutesOf (data) === 60 ? "hour" : minutesOf (data) ? "slot" : "night")}. `}</small></p>
        </aside>
      </div>`;
  }}</${Loaded}>`;
}

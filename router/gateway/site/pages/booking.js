// One booking: what it is, what became of it, moving and cancelling.
import { read, write } from "../api.js";
import { length, moment, money, span } from "../format.js";
import { Act, Badge, html, Loaded, Title, Trouble, useAction, useLoad, useState } from "../ui.js";
import { offersOf } from "./mine.js";
import { Pay } from "./money.js";
import { Chooser } from "./offer.js";
import { expected, fetchQuote, Quoted, useQuote } from "./quote.js";
import { Contact } from "./contact.js";

/** @param {{ booking: any, offer: any, done: () => void }} props */
function Move ({ booking, offer, done }) {
  const [item] = booking.items;
  const [chosen, setChosen] = useState ({ from: item.from, to: item.to });
  const move = useAction ((options, body) => write ("POST", `/v1/reservations/${booking.id}/move`, body, options));
  const wanted = { ...item, ...chosen }, ready = length (offer, chosen.from, chosen.to) > 0;
  const quote = useQuote (`/v1/reservations/${booking.id}/move/quote`, ready ? { items: [wanted] } : undefined, move.error);
  return html`<section><h2>Move it</h2>
    <${Chooser} offer=${offer} from=${chosen.from} to=${chosen.to} wanted=${item.quantity ?? 1} choose=${(/** @type {string} */ from, /** @type {string} */ to) => setChosen ({ from, to })} />
    <p aria-live="polite">${ready ? span (wanted, offer) : "Choose the new time."} The old one is kept until the new one is yours.</p>
    <${Quoted} quote=${quote} quiet=${!!move.error} />
    <${Trouble} error=${move.error} />
    <${Act} action=${move} disabled=${!quote} onClick=${async () => { if (await move.run ({ items: [wanted], ...expected (quote, "total", "fee") })) done (); }}>Move</${Act}></section>`;
}

/** Cancels if the customer agrees to the quoted fee.
 * @param {string} id @param {{ key: string }} options */
async function cancel (id, options) {
  const quote = await fetchQuote (`/v1/reservations/${id}/cancel/quote`);
  if (quote.error) throw quote.error;
  const cost = !quote.data ? "There may be a fee." : quote.data.fee_minor > 0 ? `It costs ${money (quote.data.fee_minor, quote.data.currency)}.` : "It costs nothing.";
  return confirm ("Cancel this booking? " + cost) && write ("POST", `/v1/reservations/${id}/cancel`, expected (quote, "fee"), options);
}

/** @param {{ id: string, session?: import ("../app.js").Session }} props */
export function Booking ({ id, session }) {
  const [moving, setMoving] = useState (false);
  const booking = useLoad (async () => {
    const found = await read ("/v1/reservations/" + id);
    return { ...found, offers: await offersOf (found.items.map ((/** @type {any} */ item) => item.offer)) };
  }, [id], 3000, id);
  const act = useAction ((options, verb) => verb === "cancel" ? cancel (id, options) : write ("POST", `/v1/reservations/${id}/${verb}`, undefined, options));
  const press = async (/** @type {string} */ verb) => { if (await act.run (verb)) booking.reload (); };
  return html`<${Loaded} of=${booking} whole>${(/** @type {any} */ data) => {
    const first = data.offers[data.items[0].offer], stage = data.stage ?? data.state; // older releases know no stages
    const live = ["held", "requested", "waiting", "confirmed"].includes (stage), firm = stage === "held" || stage === "confirmed";
    return html`<${Title} name=${"Booking: " + first.name} /><article>
      <p><${Badge} state=${stage} /></p>
      ${data.items.map ((/** @type {any} */ item, /** @type {number} */ i) => html`<p><strong>${data.offers[item.offer].name}</strong>${data.stages && html` <${Badge} state=${data.stages[i]} />`}<br/>${span (item, data.offers[item.offer])}</p>`)}
      ${data.total_minor > 0 && html`<p class="total">${money (data.total_minor, data.currency)}</p>`}
      ${data.fee_minor > 0 && html`<p>Cancelling cost ${money (data.fee_minor, data.currency)}.</p>`}
      ${stage === "no_show" && data.no_show_minor < data.total_minor && html`<p>The no-show fee of ${money (data.no_show_minor, data.currency)} is owed in place of the price.</p>`}
      ${data.hold_expires_at && data.state === "held" && html`<p>Kept for you until ${moment (data.hold_expires_at)}${stage === "requested" ? ", when you will have an answer" : ""}.</p>`}
      ${stage === "waiting" && html`<p>It is sold out. ${!data.place ? "You are" : data.place === 1 ? "You are next" : `${data.place - 1} before you`} on the waiting list. When it is free, we keep it for you, and you confirm it here.</p>`}
      ${data.reference && html`<p>Your reference: <strong>${data.reference}</strong></p>`}
      ${location.hash.startsWith ("#/guests/") && html`<p class="note">This page is yours alone: <a href=${location.href}>keep its address</a>. Whoever has it can change and cancel the booking.</p>`}
      <${Contact} of=${data} />${data.note && html`<p class="note">${data.note}</p>`}
      <${Trouble} error=${act.error} />
      <div class="actions">
        ${stage === "held" && html`<${Act} action=${act} onClick=${() => press ("confirm")}>Confirm</${Act}>
          <${Act} action=${act} class="secondary outline" onClick=${() => press ("prolong")}>Keep it longer</${Act}>`}
        ${firm && data.items.length === 1 && first.bucket_kind !== "pool" && html`<button type="button" class="secondary" aria-expanded=${moving ? "true" : "false"} onClick=${() => setMoving (!moving)}>Move it</button>`}
        ${live && html`<${Act} action=${act} class="secondary outline" onClick=${() => {
          if (stage === "confirmed") press ("cancel");
          else if (confirm ("Cancel this booking? It costs nothing.")) press ("release");
        }}>${stage === "waiting" ? "Leave the waiting list" : "Cancel the booking"}</${Act}>`}
      </div></article>
      ${moving && firm && html`<${Move} booking=${data} offer=${first} done=${() => { setMoving (false); booking.reload (); }} />`}
      ${stage !== "waiting" && html`<${Pay} id=${id} session=${session} />`}
      <h2>What happened</h2>
      <ol class="history">${data.history.map ((/** @type {any} */ event) => html`<li><${Badge} state=${event.stage ?? event.state} /> ${moment (event.at)}</li>`)}</ol>`;
  }}</${Loaded}>`;
}

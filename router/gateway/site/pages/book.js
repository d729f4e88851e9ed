// The way from a choice to a booking, for who has logged in and for who has no account.
import { comeAs, newGuest, write } from "../api.js";
import { Act, go, html, useAction, useRef, useState } from "../ui.js";
import { expected, Quoted, useQuote } from "./quote.js";

/** Books one item and goes to where the booking is.
 * @param {() => void} refused */
export function useBook (refused) {
  const action = useAction ((options, mode, item, note, email, shown) =>
    write ("POST", "/v1/reservations", { mode, items: [item], ...(note && { note }), ...(email && { email }), ...shown }, options));
  const guest = useRef ("");
  const press = async (/** @type {string} */ mode, /** @type {any} */ item, /** @type {string} */ note, email = "", shown = {}) => {
    const made = await action.run (mode, item, note, email, shown);
    if (made) go (guest.current ? `/guests/${made.id}/${guest.current}` : "/bookings/" + made.id);
    else refused ();
  };
  const pressAsGuest = async (/** @type {string} */ mode, /** @type {any} */ item, /** @type {string} */ note, /** @type {string} */ email, shown = {}) => {
    comeAs (guest.current ||= newGuest ());
    await press (mode, item, note, email, shown);
    comeAs ("");
  };
  return { action, press, pressAsGuest };
}

/** @param {{ book: ReturnType<typeof useBook>, offer: any, session: import ("../app.js").Session, ready: boolean, item: any, note: string, back: string }} props */
export function BookButtons ({ book, offer, session, ready, item, note, back }) {
  const [email, setEmail] = useState ("");
  const approval = offer.policy?.approval, mode = approval ? "request" : "book";
  // A hold has the same price, and is not refused for want of prepayment.
  const paysFirst = offer.policy?.prepaid || offer.terms?.deposit;
  const quote = useQuote ("/v1/reservations/quote", ready ? { mode: paysFirst && !approval ? "hold" : mode, items: [item] } : undefined, book.action.error);
  const disabled = !quote || offer.state !== "open", shown = expected (quote, "total");
  // The deposit is paid on the page of the hold.
  const chosen = !approval && offer.terms?.deposit && quote?.data?.prepay_minor > 0 ? "hold" : mode;
  const quoted = html`<${Quoted} quote=${quote} quiet=${!!book.action.error} />`;
  if (session.login) return html`${quoted}<${Act} action=${book.action} disabled=${disabled} onClick=${() => book.press (chosen, item, note, "", shown)}>${approval ? "Ask for it" : "Book"}</${Act}>`;
  return html`${quoted}<a class="button" href="#/account" onClick=${() => sessionStorage.setItem ("back", back)}>Log in to book</a>
    ${offer.policy?.guests && !approval && html`<label>E-mail, if the link to your booking should come by mail<input type="email" maxlength="254" autocomplete="email" value=${email}
      onInput=${(/** @type {any} */ event) => setEmail (event.target.value)} /></label><${Act} action=${book.action} class="secondary" disabled=${disabled} onClick=${() => book.pressAsGuest (chosen, item, note, email.trim (), shown)}>Book without an account</${Act}>`}`;
}

// The page on which a customer pays. It accepts only test cards, and says so.
import { CARDS } from "./account.mjs";

/** @typedef {import("./objects.mjs").Session} Session */

const WITHOUT_DECIMALS = "bif clp djf gnf jpy kmf krw mga pyg rwf vnd vuv xaf xof xpf".split (" ");
const THREE_DECIMALS = "bhd jod kwd omr tnd".split (" ");

/** @param {string} text */
const escape = text => text.replace (/[&<>"']/g, sign => `&#${sign.charCodeAt (0)};`);
/** @param {string} number */
const spaced = number => number.replace (/(\d{4})(?=\d)/g, "$1 ");

/** @param {Session} session */
function money ({ amount_total, currency }) {
  const decimals = WITHOUT_DECIMALS.includes (currency) ? 0 : THREE_DECIMALS.includes (currency) ? 3 : 2;
  return `${currency.toUpperCase ()} ${(amount_total / 10 ** decimals).toFixed (decimals)}`;
}

/** @param {string} body */
const frame = body => `<!doctype html>
<html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width, initial-scale=1">
<title>Simulated card payment</title><link rel="icon" href="data:,">
<style>
  body { font: 1rem/1.5 system-ui, sans-serif; margin: 0; color: #1a1a1a }
  header { background: #ffe08a; padding: .75rem 1rem; text-align: center }
  main { max-width: 26rem; margin: 1.5rem auto; padding: 0 1rem }
  input, button { box-sizing: border-box; width: 100%; margin: .25rem 0 1rem; padding: .7rem; font: inherit }
  button { background: #1d4ed8; color: white; border: 0; border-radius: .3rem; cursor: pointer }
  [role=alert] { color: #b00020 }
</style>
<header><strong>Simulated card payment.</strong> This is not Stripe, and no money moves. Do not enter a real card.</header>
<main>${body}</main></html>`;

/** @param {string | null} url */
const back = url => url ? `<p><a href="${escape (url)}">Back to the site</a></p>` : "";

/** @type {(session: Session, title: string, problem?: string) => string} */
const form = (session, title, problem) => frame (`<h1>${escape (title)}</h1>
${problem ? `<p role="alert">${problem}</p>` : ""}
<form method="post">
  <label>Card number <input name="number" inputmode="numeric" autocomplete="off" value="4242 4242 4242 4242"></label>
  <button>Pay ${money (session)}</button>
</form>
${back (session.cancel_url)}
<h2>Test cards</h2>
<ul>${Object.entries (CARDS).map (([number, what]) => `<li><code>${spaced (number)}</code> ${what}</li>`).join ("")}</ul>`);

/**
 * Answers a GET, or with `submitted` a POST. `account` is the one that has the session, if any does.
 * @param {import("./account.mjs").Account | undefined} account
 * @param {string} id
 * @param {URLSearchParams | false} submitted
 * @returns {{status: number, html: string, location?: string}}
 */
export function payment_page (account, id, submitted) {
  if (!account)
    return { status: 404, html: frame ("<h1>There is no such payment</h1>") };
  account.sweep ();
  const session = account.get ("checkout.session", id), { title } = account.state.pages[id];
  if (session.status !== "open")
    return { status: 410, html: frame (`<h1>This payment is ${session.status}</h1>${back (session.cancel_url)}`) };
  if (!submitted)
    return { status: 200, html: form (session, title) };
  const number = (submitted.get ("number") ?? "").replace (/\s/g, "");
  if (!Object.hasOwn (CARDS, number))
    return { status: 400, html: form (session, title, "Enter one of the test cards below.") };
  if (!account.pay (session, number))
    return { status: 402, html: form (session, title, "Your card was declined.") };
  return { status: 303, html: "", location: session.success_url.replaceAll ("{CHECKOUT_SESSION_ID}", id) };
}

// Prices, fees and cancellation terms, as the cluster quotes them. Nothing here computes an amount or a deadline.
import { Refusal, write } from "../api.js";
import { moment, money } from "../format.js";
import { html, Trouble, useLoad } from "../ui.js";

/** The answer to a quote. During an upgrade of the cluster there may be neither data nor an error.
 * @typedef {{ data?: any, error?: Error }} Quote */

/** @param {string} path @param {object} [body] @returns {Promise<Quote>} */
export async function fetchQuote (path, body) {
  try {
    return { data: await write ("POST", path, body) };
  } catch (error) {
    return error instanceof Refusal && error.problem.reason === "UPGRADE_PENDING" ? {} : { error: /** @type {Error} */ (error) };
  }
}

/** The quote for this very body; undefined while there is no body, or no answer yet. It is renewed when `after` changes.
 * @param {string} path @param {object | undefined} body @param {any} after @returns {Quote | undefined} */
export function useQuote (path, body, after) {
  const asked = JSON.stringify (body);
  const { data } = useLoad (async () => ({ asked, quote: body && await fetchQuote (path, body) }), [path, asked, after]);
  return data?.asked === asked ? data?.quote : undefined;
}

/** The amounts to send with the real call. After a refused quote none was shown, so nothing may be charged.
 * @param {Quote | undefined} quote @param {("total" | "fee")[]} amounts */
export const expected = (quote, ...amounts) =>
  Object.fromEntries (quote?.data || quote?.error ? amounts.map (name => [`expected_${name}_minor`, quote.data?.[name + "_minor"] ?? 0]) : []);

/** @param {any} data of a quote */
function terms ({ cancellation, currency }) {
  if (cancellation.length === 0) return "Only the provider can cancel it.";
  const periods = cancellation.map ((/** @type {any} */ { fee_minor: fee, ends_at: ends }) =>
    (fee > 0 ? `costs ${money (fee, currency)}` : "is free") + (ends ? ` until ${moment (ends)}` : ""));
  return `Cancelling ${periods.join (", then ")}.` + (cancellation[cancellation.length - 1].ends_at ? " After that, only the provider can cancel it." : "");
}

/** @param {{ quote?: Quote, quiet: boolean }} props quiet: the page shows an error already */
export function Quoted ({ quote, quiet }) {
  const data = quote?.data;
  return html`<div aria-live="polite">${data ? html`<p>
      ${data.total_minor > 0 && html`<strong class="total">${money (data.total_minor, data.currency)}</strong><br/>`}
      ${data.tax_minor > 0 && html`Including VAT of ${money (data.tax_minor, data.currency)}.<br/>`}
      ${data.fee_minor > 0 && html`This change costs a fee of ${money (data.fee_minor, data.currency)}.<br/>`}
      ${data.prepay_minor > 0 && html`${money (data.prepay_minor, data.currency)} must be paid before it is confirmed.<br/>`}
      ${data.no_show_minor < data.total_minor && html`If you do not come, you owe ${money (data.no_show_minor, data.currency)}.<br/>`}
      <small>${terms (data)}</small></p>`
    : quote?.error ? !quiet && html`<${Trouble} error=${quote.error} />`
      : quote && html`<p>The price cannot be shown while the system is being upgraded.</p>`}</div>`;
}

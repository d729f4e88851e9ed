// What is due for a booking or an order, paying it, and receipts for the printer.
import { read, write } from "../api.js";
import { moment, money } from "../format.js";
import { Act, html, Loaded, Title, Trouble, useAction, useLoad } from "../ui.js";

/** @type {Record<string, string>} */
const states = { created: "in progress", action_required: "action required", authorized: "authorised", captured: "paid", voided: "cancelled", declined: "declined" };
/** @type {Record<string, string>} */
const ways = { wallet: "from the wallet", desk: "at the desk", card: "by card" };

/** What is due to each provider of a booking. Parts in other shards have bills of their own, from a moment after the booking on.
 * @param {string} id */
async function billsOf (id) {
  const whole = await read ("/v1/bills/" + id);
  const parts = await Promise.all ((whole.parts ?? []).map ((/** @type {string} */ part) => read ("/v1/bills/" + part).catch (error => {
    if (error.problem?.reason !== "NO_BOOKING") throw error;
  })));
  const answers = [whole, ...parts.filter (Boolean)], bills = answers.flatMap (one => one.bills ?? (one.bill.provider ? [one.bill] : []));
  const names = /** @type {any[]} */ (await Promise.all (bills.map (bill => bills.length > 1 ? read ("/v1/providers/" + bill.provider) : {})));
  return { bills: bills.map ((bill, i) => ({ ...bill, name: names[i].name })),
    payments: answers.flatMap (one => one.payments) };
}

/** @param {{ id: string, session?: import ("../app.js").Session }} props */
export function Pay ({ id, session }) {
  const bill = useLoad (() => billsOf (id), [id], 3000);
  const pay = useAction (async (options, way, open) => {
    for (const { about, provider } of open)
      await write ("POST", "/v1/payments", { about, provider, way }, { ...options, key: `${options.key}-${provider}` });
    return true;
  });
  return html`<${Loaded} of=${bill}>${(/** @type {any} */ { bills, payments }) => {
    // Until an upgrade of the cluster is finished, bills do not say what is due: then the payment finds out.
    const open = bills.filter ((/** @type {any} */ one) => (one.due_minor ?? one.price_minor) > 0 &&
      !payments.some ((/** @type {any} */ other) => other.provider === one.provider && (other.state === "created" || other.state === "action_required")));
    const due = bills.reduce ((/** @type {number} */ sum, /** @type {any} */ one) => sum + (one.due_minor ?? NaN), 0);
    // A payment covers a provider's deposit while that is due, and otherwise the rest of its bill.
    const now = bills.reduce ((/** @type {number} */ sum, /** @type {any} */ one) => sum + (one.deposit_due_minor ?? one.due_minor ?? NaN), 0);
    const press = async (/** @type {string} */ way) => {
      await pay.run (way, open.map ((/** @type {any} */ { about, provider }) => ({ about, provider })));
      bill.reload ();
    };
    if (payments.length === 0 && bills.every ((/** @type {any} */ one) => one.price_minor === 0)) return null;
    return html`<section><h2>Payment</h2>
      <p role="status">${Number.isNaN (due) ? "The amount to pay cannot be shown while the system is being upgraded" : due > 0 ? `${money (due, bills[0].currency)} to pay` : "Nothing is left to pay"}</p>
      ${now < due && html`<p>You pay a deposit of ${money (now, bills[0].currency)} now, and the rest later.</p>`}
      ${bills.map ((/** @type {any} */ one) => html`${one.name && html`<h3>${one.name}: ${money (one.price_minor, one.currency)}</h3>`}
        ${payments.filter ((/** @type {any} */ other) => other.provider === one.provider).map ((/** @type {any} */ other) => html`<p><span class=${"badge " + other.state}>${states[other.state]}</span> ${money (other.amount_minor, other.currency)} ${ways[other.way]}
          ${other.refunded_minor > 0 && ` (${money (other.refunded_minor, other.currency)} refunded)`}
          ${other.action_url && html` <a href=${other.action_url}>Go on to the payment</a>`}</p>`)}
        ${one.paid_minor > 0 && html`<p><a href=${"#/receipts/" + one.about}>Receipts</a></p>`}`)}
      <${Trouble} error=${pay.error} />
      <div class="actions">
        ${open.length > 0 && html`${session?.login && html`<${Act} action=${pay} class="secondary" onClick=${() => press ("wallet")}>Pay from my wallet</${Act}>`}
          ${session?.cards && html`<${Act} action=${pay} class="secondary outline" onClick=${() => press ("card")}>Pay by card</${Act}>`}`}</div></section>`;
  }}</${Loaded}>`;
}

/** @param {{ receipt: any }} props */
const Receipt = ({ receipt }) => html`<article class="receipt">
  <h2>${receipt.refund ? "Credit note" : "Receipt"} ${receipt.number}</h2>
  <p><strong>${receipt.name}</strong>${receipt.address && html`<br/>${receipt.address}`}${receipt.tax_number && html`<br/>Tax number ${receipt.tax_number}`}</p>
  ${receipt.customer_name && html`<p>For ${receipt.customer_name}</p>`}
  <p>${moment (receipt.at)}</p>
  <ul class="rows">${receipt.lines.map ((/** @type {any} */ line) => html`<li><span>${line.quantity} × ${line.name}${line.partial && " (in part)"}</span><span class="price">${money (line.amount_minor, receipt.currency)}</span></li>`)}</ul>
  <p class="total">${receipt.correction ? `Correction, ${receipt.refund ? "moved to the next receipt" : "paid earlier"}` : `${receipt.refund ? "Refunded" : "Paid"} ${ways[receipt.way]}`}: ${money (receipt.amount_minor, receipt.currency)}</p>
  ${receipt.taxes.filter ((/** @type {any} */ tax) => tax.tax_rate > 0).map ((/** @type {any} */ tax) => html`<p>Including VAT at ${tax.tax_rate / 100} %: ${money (tax.tax_minor, receipt.currency)}</p>`)}</article>`;

/** Of a booking, an order or a payment. @param {{ id: string }} props */
export function Receipts ({ id }) {
  // The bill says how many decimals the currency has. A payment's id names no bill.
  const receipts = useLoad (async () => (await Promise.all ([read ("/v1/receipts/" + id), read ("/v1/bills/" + id).catch (() => undefined)]))[0], [id]);
  return html`<${Loaded} of=${receipts} whole>${(/** @type {any} */ data) => html`<${Title} name="Receipts" />
    ${data.receipts.length === 0 ? html`<p>Nothing has been paid yet.</p>` : html`<p class="actions"><button type="button" onClick=${() => print ()}>Print</button></p>`}
    ${data.receipts.map ((/** @type {any} */ receipt) => html`<${Receipt} key=${receipt.number} receipt=${receipt} />`)}`}</${Loaded}>`;
}

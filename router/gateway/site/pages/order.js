// One order, as it is cooked and brought.
import { read, write } from "../api.js";
import { moment, money } from "../format.js";
import { Act, Badge, html, Loaded, Title, Trouble, useAction, useLoad, useState } from "../ui.js";
import { bringing, teamOf } from "./deliveries.js";
import { offersOf } from "./mine.js";
import { Pay } from "./money.js";
import { Contact } from "./contact.js";

const steps = ["placed", "accepted", "preparing", "ready"];

/** How many of each, while nobody cooks it: the new price is shown before it counts.
 * @param {{ order: any, dishes: Record<string, any>, reload: () => void }} props */
function Change ({ order, dishes, reload }) {
  const [counts, setCounts] = useState (/** @type {number[]} */ (order.lines.map ((/** @type {any} */ line) => line.quantity)));
  const lines = order.lines.map ((/** @type {any} */ { offer, bucket, options }, /** @type {number} */ i) => ({ offer, bucket, options, quantity: counts[i] })).filter ((/** @type {any} */ line) => line.quantity > 0);
  const quote = useAction (() => write ("POST", "/v1/quotes", { provider: order.provider, order: order.id, lines }));
  const [quoted, setQuoted] = useState (/** @type {any} */ (undefined));
  const save = useAction (options => write ("PUT", `/v1/orders/${order.id}/lines`, { version: quoted.version, total_minor: quoted.total_minor, lines }, options));
  const difference = quoted?.difference_minor ?? 0;
  return html`<details><summary>Change the order</summary>
    ${order.lines.map ((/** @type {any} */ line, /** @type {number} */ i) => html`<label>${line.name ?? dishes[line.offer].name}<input type="number" min="0" max="99" value=${counts[i]}
      onInput=${(/** @type {any} */ event) => { setQuoted (undefined); setCounts (counts.map ((count, j) => i === j ? Math.max (0, Number (event.target.value) || 0) : count)); }} /></label>`)}
    <${Trouble} error=${quote.error ?? save.error} />
    ${quoted ? html`<p role="status">${difference === 0 ? "It costs the same." : `${money (Math.abs (difference), order.currency)} ${difference > 0 ? "more" : "less"}: ${money (quoted.total_minor, order.currency)} in all.`}</p>
        <${Act} action=${save} onClick=${async () => { if (await save.run ()) reload (); else setQuoted (undefined); }}>Change it</${Act}>`
      : html`<${Act} action=${quote} class="secondary" disabled=${lines.length === 0} onClick=${async () => setQuoted (await quote.run (counts))}>What does it cost?</${Act}>`}</details>`;
}

/** @param {{ id: string, session: import ("../app.js").Session }} props */
export function Order ({ id, session }) {
  const order = useLoad (async () => {
    const found = await read ("/v1/orders/" + id);
    const role = found.customer === session.user ? undefined : (await teamOf (found.provider, session)).role;
    return { ...found, role, dishes: await offersOf (found.lines.map ((/** @type {any} */ line) => line.offer)) };
  }, [id], 1500, id);
  const act = useAction ((options, event) => write ("POST", `/v1/orders/${id}/${event}`, {}, options));
  const press = async (/** @type {string} */ event) => { if (await act.run (event)) order.reload (); };
  return html`<${Loaded} of=${order} whole>${(/** @type {any} */ data) => {
    const last = data.address ? ["in_transit", "delivered"] : ["collected"];
    const way = [...steps, ...last], at = way.indexOf (data.state), own = data.customer === session.user;
    return html`<${Title} name=${own ? "Your order" : "An order"} /><p role="status" class="now"><${Badge} state=${data.state} /></p>
      ${at >= 0 && html`<ol class="steps">${way.map ((step, i) => html`<li class=${i <= at ? "done" : ""} aria-current=${i === at ? "step" : undefined}>${step.replaceAll ("_", " ")}</li>`)}</ol>`}
      <article><ul class="rows">${data.lines.map ((/** @type {any} */ line) => html`<li><span>${line.quantity ?? 1} × ${line.name ?? data.dishes[line.offer].name}${line.options && html` <small>${line.options.join (", ")}</small>`}</span>
        <span class="price">${money (line.unit_price_minor ?? 0, data.currency)}${line.quantity > 1 && " each"}</span></li>`)}</ul>
        <p class="total">${money (data.total_minor, data.currency)}</p>
        ${data.promised_at && at >= 0 && at < way.length - 1 && html`<p>Promised for ${moment (data.promised_at)}</p>`}
        ${data.address && html`<p>To ${data.address}</p>`}<${Contact} of=${data} />${data.note && html`<p class="note">${data.note}</p>`}
        <${Trouble} error=${act.error} />
        <div class="actions">
          ${bringing (data, session, data.role).map (([event, name]) => html`<${Act} action=${act} class=${event === "fail" ? "secondary outline" : ""} onClick=${() => press (event)}>${name}</${Act}>`)}
          ${own && (data.state === "placed" || data.state === "accepted") && html`<${Act} action=${act} class="secondary outline"
            onClick=${() => confirm ("Cancel this order?") && press ("cancel")}>Cancel the order</${Act}>`}</div></article>
      ${own && data.state === "placed" && html`<${Change} key=${data.version} order=${data} dishes=${data.dishes} reload=${order.reload} />`}
      ${own && html`<${Pay} id=${id} session=${session} />`}
      <h2>What happened</h2>
      <ol class="history">${data.history.map ((/** @type {any} */ event) => html`<li><${Badge} state=${event.state} /> ${moment (event.at)} ${event.note ?? ""}</li>`)}</ol>`;
  }}</${Loaded}>`;
}

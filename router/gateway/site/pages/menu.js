// A restaurant's menu, and the order that is made of it.
import { read, readAll, Refusal, write } from "../api.js";
import { money } from "../format.js";
import { Hours } from "./hours.js";
import { useQuote } from "./quote.js";
import { tablesOf } from "./table.js";
import { Act, go, html, Loaded, Title, Trouble, useAction, useLoad, useState } from "../ui.js";

/** What is chosen of a dish: where nothing is said, the first of each that has to be.
 * @param {any} dish @param {string[] | undefined} chosen @returns {any[]} */
const choicesOf = (dish, chosen) => (dish.options ?? []).flatMap ((/** @type {any} */ option) => {
  const open = option.choices.filter ((/** @type {any} */ choice) => !choice.gone), taken = open.filter ((/** @type {any} */ choice) => chosen?.includes (choice.name));
  return taken.length > 0 ? taken : open.slice (0, option.least ?? 0);
});

/** One of some is a list, several are boxes.
 * @param {{ dish: any, chosen: string[], choose: (names: string[]) => void }} props */
function Choices ({ dish, chosen, choose }) {
  const label = (/** @type {any} */ choice) => choice.name + (choice.price_minor ? ` +${money (choice.price_minor, dish.currency)}` : "") + (choice.gone ? ", sold out" : "");
  return html`<div class="choices">${dish.options.map ((/** @type {any} */ option) => {
    const names = option.choices.map ((/** @type {any} */ choice) => choice.name), others = chosen.filter (name => !names.includes (name));
    if ((option.most ?? 1) === 1) return html`<label>${option.name}<select onChange=${(/** @type {any} */ event) => choose ([...others, event.target.value].filter (Boolean))}>
      ${!option.least && html`<option value="">none</option>`}${option.choices.map ((/** @type {any} */ choice) => html`
      <option value=${choice.name} disabled=${choice.gone} selected=${chosen.includes (choice.name)}>${label (choice)}</option>`)}</select></label>`;
    const taken = chosen.filter (name => names.includes (name));
    return html`<fieldset><legend>${option.name}, up to ${option.most}</legend>${option.choices.map ((/** @type {any} */ choice) => html`<label><input type="checkbox"
      disabled=${choice.gone || (taken.length >= option.most && !taken.includes (choice.name))} checked=${taken.includes (choice.name)}
      onChange=${() => choose (taken.includes (choice.name) ? chosen.filter (name => name !== choice.name) : [...chosen, choice.name])} />${label (choice)}</label>`)}</fieldset>`;
  })}</div>`;
}

/** The total as the cluster quotes it, or why the order would be refused.
 * @param {{ quote: import ("./quote.js").Quote | undefined, quiet: boolean }} props quiet: the page shows an error already */
function Total ({ quote, quiet }) {
  const data = quote?.data, refusal = data?.reason ? new Refusal ({ status: 409, detail: data.message }) : quote?.error;
  return html`${data && html`<p><strong class="total">${money (data.total_minor, data.currency)}</strong></p>`}
    ${!quiet && html`<${Trouble} error=${refusal} />`}`;
}

/** @param {{ id: string, session: import ("../app.js").Session }} props */
export function Menu ({ id, session }) {
  const [basket, setBasket] = useState (/** @type {Record<string, number>} */ ({}));
  const [chosen, setChosen] = useState (/** @type {Record<string, string[]>} */ ({}));
  const [address, setAddress] = useState (""), [note, setNote] = useState ("");
  const menu = useLoad (async () => {
    const [provider, offers] = await Promise.all ([read ("/v1/providers/" + id), readAll (`/v1/offers?provider=${id}`, "offers")]);
    return { provider, dishes: offers.filter (offer => offer.kind === "dish"), tables: tablesOf (offers) };
  }, [id], 5000);
  const place = useAction ((options, order) => write ("POST", "/v1/orders", order, options));
  const lines = (menu.data?.dishes ?? []).filter ((/** @type {any} */ dish) => basket[dish.id] > 0 && dish.state === "open")
    .map ((/** @type {any} */ dish) => {
      const options = choicesOf (dish, chosen[dish.id]).map (choice => choice.name);
      return { offer: dish.id, quantity: basket[dish.id], ...(options.length && { options }) };
    });
  const quote = useQuote ("/v1/quotes", lines.length > 0 ? { provider: id, lines } : undefined, menu.data);
  return html`<${Loaded} of=${menu} whole>${(/** @type {any} */ { provider, dishes, tables }) => {
    const press = async () => {
      // A cluster that is still being upgraded answers without decimals, and takes the prices of the lines but no total.
      const shown = quote?.data, agreed = "decimals" in shown ? { lines, expected_total_minor: shown.total_minor }
        : { lines: lines.map ((/** @type {any} */ line, /** @type {number} */ i) => ({ ...line, unit_price_minor: shown.lines[i].unit_price_minor })) };
      const made = await place.run ({ provider: id, ...agreed, ...(address && { address }), ...(note && { note }) });
      if (made) go ("/orders/" + made.id);
      else menu.reload ();
    };
    return html`<${Title} name=${provider.name}>${provider.description}</${Title}>
      <${Hours} provider=${provider} />
      ${tables.length > 0 && html`<p><a href=${"#/tables/" + id}>Book a table</a></p>`}
      <div class="booking">
        <ul class="dishes">${dishes.map ((/** @type {any} */ dish) => html`<li key=${dish.id} class=${dish.state === "open" ? "" : "gone"}>
          <span><strong>${dish.name}</strong>${dish.description && html`<small>${dish.description}</small>`}</span>
          <span class="price">${money (dish.price_minor, dish.currency)}</span>
          ${dish.state === "open" ? html`<input type="number" min="0" max="99" aria-label=${"How many: " + dish.name} value=${basket[dish.id] ?? 0}
            onInput=${(/** @type {any} */ event) => setBasket ({ ...basket, [dish.id]: Math.max (0, Number (event.target.value) || 0) })} />`
            : html`<small>not today</small>`}
          ${dish.options && basket[dish.id] > 0 && html`<${Choices} dish=${dish} chosen=${choicesOf (dish, chosen[dish.id]).map (choice => choice.name)}
            choose=${(/** @type {string[]} */ names) => setChosen ({ ...chosen, [dish.id]: names })} />`}</li>`)}</ul>
        <aside>
          <label>Deliver to<input maxlength="300" autocomplete="street-address" placeholder="Leave empty to collect it" value=${address} onInput=${(/** @type {any} */ event) => setAddress (event.target.value)} /></label>
          <label>A word to the kitchen<textarea rows="2" maxlength="500" value=${note} onInput=${(/** @type {any} */ event) => setNote (event.target.value)}></textarea></label>
          <div aria-live="polite">${lines.length ? html`<${Total} quote=${quote} quiet=${!!place.error} />` : html`<p>Choose something first.</p>`}</div>
          <${Trouble} error=${place.error} />
          ${session.login ? html`<${Act} action=${place} disabled=${!quote?.data} onClick=${press}>Order</${Act}>`
            : html`<a class="button" href="#/account" onClick=${() => sessionStorage.setItem ("back", "/menus/" + id)}>Log in to order</a>`}
        </aside>
      </div>`;
  }}</${Loaded}>`;
}

// What there is: providers with what they offer, narrowed by kind and by words.
import { read, readAll } from "../api.js";
import { addDays, byName, money, today } from "../format.js";
import { html, Loaded, Title, useLoad, useState } from "../ui.js";
import { tablesOf } from "./table.js";

const kinds = { "": "Everything", room: "Rooms", dish: "Food", table: "Tables", band: "Music", hall: "Halls", sport: "Sports" };
/** "a night" @param {any} offer @returns {string} */
export const per = offer => offer.slot_minutes ? `for ${offer.slot_minutes} minutes`
  : { night: "a night", hour: "an hour", slot: "a slot", pool: "" }[/** @type {"night" | "hour" | "slot" | "pool"} */ (offer.bucket_kind)];

/** @param {{ offer: any }} props */
function OfferRow ({ offer }) {
  const price = money (offer.price_minor, offer.currency);
  return html`<li><a href=${"#/offers/" + offer.id}>
    <span><strong>${offer.name}</strong>${offer.description && html`<small>${offer.description}</small>`}</span>
    <span class="price">${price} <small>${per (offer)}</small></span></a></li>`;
}

/** @param {{ provider: any, offers: any[] }} props */
function Provider ({ provider, offers }) {
  const dishes = offers.filter (offer => offer.kind === "dish"), tables = tablesOf (offers);
  const others = offers.filter (offer => offer.kind !== "dish" && !tables.includes (offer));
  return html`<article>
    <h2>${provider.name}</h2>
    ${provider.description && html`<p>${provider.description}</p>`}
    ${others.length > 0 && html`<ul class="offers">${others.map (offer => html`<${OfferRow} offer=${offer} />`)}</ul>`}
    ${dishes.length > 0 && html`<p class="dishes">${dishes.slice (0, 4).map (dish => dish.name).join (", ")}${dishes.length > 4 ? ", ..." : ""}</p>`}
    ${dishes.length + tables.length > 0 && html`<div class="actions">
      ${dishes.length > 0 && html`<a class="button" href=${"#/menus/" + provider.id}>See the menu and order<span class="quiet"> at ${provider.name}</span></a>`}
      ${tables.length > 0 && html`<a class="button" href=${"#/tables/" + provider.id}>Book a table<span class="quiet"> at ${provider.name}</span></a>`}
    </div>`}
  </article>`;
}

/** An offer's page books its standard rate, so the results for its rate plans are left out. @param {any} result */
const isStandardRate = (result) => !result.rate_plan_name;

/** One page of what can be booked for a stay, cheapest first. A button adds the next page below it.
 * @param {{ query: string, token?: string }} props */
function Stays ({ query, token }) {
  const [more, setMore] = useState (false);
  const found = useLoad (() => read (`/v1/search?${query}${token ? "&page_token=" + token : ""}`), [query, token]);
  return html`<${Loaded} of=${found}>${(/** @type {any} */ { results, page_token: next }) => html`
    ${results.length === 0 && !token && html`<p>Nothing is free for those nights. Try other dates, or clear them to see food, tables and hourly offers.</p>`}
    <ul class="offers">${results.filter (isStandardRate).map ((/** @type {any} */ { name, provider_name: provider, option }) => {
      const { offer, from, to, quantity } = option.item;
      return html`<li key=${offer}><a href=${`#/offers/${offer}?from=${from}&to=${to}&quantity=${quantity}`}>
        <span><strong>${quantity > 1 ? `${quantity} × ${name}` : name}</strong><small>${provider}</small></span>
        <span class="price">${money (option.total_minor, option.currency)} <small>in total</small></span></a></li>`;
    })}</ul>
    ${next && (more ? html`<${Stays} query=${query} token=${next} />`
      : html`<button type="button" class="secondary" onClick=${() => setMore (true)}>Show more</button>`)}`}</${Loaded}>`;
}

export function Browse () {
  const [kind, setKind] = useState (""), [text, setText] = useState ("");
  const [from, setFrom] = useState (""), [to, setTo] = useState (""), [people, setPeople] = useState ("2");
  const filters = Object.entries ({ from, to, people, kind, text: text.trim () }).filter (([, value]) => value !== "");
  const query = new URLSearchParams (filters).toString ();
  const all = useLoad (async () => {
    const [providers, offers] = await Promise.all ([readAll ("/v1/providers", "providers"), readAll ("/v1/offers?state=open", "offers")]);
    return { providers: providers.sort (byName), offers };
  }, []);
  return html`<${Title} name="What is on offer" /><form class="filters" onSubmit=${(/** @type {Event} */ event) => event.preventDefault ()}>
      <fieldset><legend class="quiet">Kind</legend>
        ${Object.entries (kinds).map (([value, name]) => html`<label class="chip"><input type="radio" name="kind" value=${value}
          checked=${kind === value} onChange=${() => setKind (value)} /><span>${name}</span></label>`)}
      </fieldset>
      <input type="search" aria-label="Search by name" placeholder="Search by name" value=${text}
        onInput=${(/** @type {any} */ event) => setText (event.target.value)} />
      <div class="grid stay">
        <label>Check-in<input type="date" value=${from} min=${today ()}
          onChange=${(/** @type {any} */ event) => { setFrom (event.target.value); if (to <= event.target.value) setTo (""); }} /></label>
        <label>Check-out<input type="date" value=${to} min=${addDays (from || today (), 1)}
          onChange=${(/** @type {any} */ event) => setTo (event.target.value)} /></label>
        <label>Party size<input type="number" min="1" value=${people}
          onInput=${(/** @type {any} */ event) => setPeople (event.target.value)} /></label>
      </div>
    </form>
    ${from && to ? html`<${Stays} key=${query} query=${query} />` : html`<${Loaded} of=${all}>${(/** @type {any} */ { providers, offers }) => {
      const wanted = text.trim ().toLocaleLowerCase ();
      const shown = providers.map ((/** @type {any} */ provider) => ({ provider, offers: offers.filter ((/** @type {any} */ offer) =>
        offer.provider === provider.id && offer.kind !== "quota" && (kind === "" || offer.kind === kind) &&
        `${provider.name} ${offer.name}`.toLocaleLowerCase ().includes (wanted)) })).filter ((/** @type {any} */ entry) => entry.offers.length > 0);
      if (shown.length === 0) return html`<p>${offers.length === 0 ? "Nothing is on offer yet." : "Nothing fits. Try another kind, or other words."}</p>`;
      return html`<div class="cards">${shown.map ((/** @type {any} */ entry) => html`<${Provider} key=${entry.provider.id} ...${entry} />`)}</div>`;
    }}</${Loaded}>`}`;
}

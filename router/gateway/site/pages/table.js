// A table in a restaurant: how many come, when about, and the times that are free.
import { read, readAll, write } from "../api.js";
import { addDays, clockOf, count, date, firstTime, hour, minutesOf, today } from "../format.js";
import { Act, fields, html, Loaded, Title, Trouble, useAction, useLoad, useState } from "../ui.js";
import { BookButtons, useBook } from "./book.js";
import { minuteOf } from "./hours.js";

const AROUND_MINUTES = 180;

/** The tables of a restaurant, the smallest first.
 * @param {any[]} offers */
export const tablesOf = offers => offers.filter (offer => offer.kind === "table" && offer.people && minutesOf (offer) > 0).sort ((a, b) => a.people - b.people);

/** @param {{ id: string, session: import ("../app.js").Session }} props */
export function Table ({ id, session }) {
  const [people, setPeople] = useState (2), [day, setDay] = useState (today ()), [about, setAbout] = useState ("19:00"), [chosen, setChosen] = useState (""), [note, setNote] = useState ("");
  const house = useLoad (async () => {
    const [provider, offers] = await Promise.all ([read ("/v1/providers/" + id), readAll (`/v1/offers?kind=table&state=open&provider=${id}`, "offers")]);
    return { provider, tables: tablesOf (offers) };
  }, [id]);
  const { provider, tables = [] } = house.data ?? {};
  const times = useLoad (() => read (`/v1/providers/${id}/tables?people=${people}&day=${day}`), [id, people, day], 5000);
  const book = useBook (times.reload);
  return html`<${Loaded} of=${house} whole>${() => {
    const near = times.data?.times.map ((/** @type {any} */ one) => one.item).filter ((/** @type {any} */ one) => Math.abs (minuteOf (clockOf (one.from, provider.zone)) - minuteOf (about)) <= AROUND_MINUTES);
    const pick = near?.find ((/** @type {any} */ one) => one.from === chosen);
    const most = tables[tables.length - 1]?.people ?? 0;
    return html`<${Title} name=${"A table at " + provider.name}>${provider.description}</${Title}>
      <div class="booking"><section aria-label="Times">
        <div class="grid">
          <label>People<input type="number" min="1" max=${most} value=${people} onInput=${(/** @type {any} */ event) => event.target.value >= 1 && setPeople (Number (event.target.value))} /></label>
          <label>Day<input type="date" min=${today ()} value=${day} onChange=${(/** @type {any} */ event) => event.target.value && setDay (event.target.value)} /></label>
          <label>About<input type="time" value=${about} onChange=${(/** @type {any} */ event) => event.target.value && setAbout (event.target.value)} /></label>
        </div>
        <${Loaded} of=${{ ...times, data: near }}>${(/** @type {any[]} */ free) => free.length === 0
          ? html`<p>${times.data.obstacle?.reason === "TOO_SMALL" ? `The largest table is for ${count (most, "person", "people")}. Ask ${provider.name} for more.` : "Nothing is free then. Choose another time or day."}</p>`
          : html`<div class="hours">${free.map (one => html`<button type="button" key=${one.from} class=${"day" + (one === pick ? " chosen" : "")} aria-pressed=${one === pick ? "true" : "false"}
              onClick=${() => { setChosen (one.from); book.action.clear (); }}>${date (one.from, { hour: "numeric", minute: "2-digit" }, provider.zone)}</button>`)}</div>`}</${Loaded}>
      </section><aside>
        <label>A word to ${provider.name}<textarea rows="2" maxlength="1000" value=${note} onInput=${(/** @type {any} */ event) => setNote (event.target.value)}></textarea></label>
        <p aria-live="polite">${pick ? html`<strong>${hour (pick.from, provider.zone)}</strong><br/>${count (people, "person", "people")}, ${times.data.minutes} minutes` : "Choose a time first."}</p>
        <${Trouble} error=${book.action.error} />
        ${tables.length > 0 && html`<${BookButtons} book=${book} offer=${tables.find ((/** @type {any} */ table) => table.id === pick?.offer) ?? tables[0]} session=${session} ready=${!!pick} note=${note} back=${"/tables/" + id}
          item=${pick} />`}
      </aside></div>`;
  }}</${Loaded}>`;
}

/** The owner's side: so many tables for so many people.
 * @param {{ provider: any, currency: string, reload: () => void }} props */
export function NewTables ({ provider, currency, reload }) {
  const add = useAction ((options, people, capacity) => write ("POST", "/v1/offers", { provider: provider.id, kind: "table", name: `Table for ${people}`, people, capacity,
    bucket_kind: "slot", slot_minutes: 30, from: firstTime (today (), provider.zone, 30), to: firstTime (addDays (today (), 366), provider.zone, 30), price_minor: 0, currency }, options));
  const submit = async (/** @type {SubmitEvent} */ event) => {
    const { people, capacity } = fields (event);
    if (await add.run (Number (people), Number (capacity))) reload ();
  };
  return html`<details><summary>Let guests book tables</summary><form onSubmit=${submit}><div class="grid">
    <label>People at a table<input name="people" type="number" min="1" max="1000" required value="4" /></label>
    <label>How many such tables<input name="capacity" type="number" min="1" required value="1" /></label></div>
    <${Trouble} error=${add.error} /><${Act} action=${add} type="submit">Add the tables</${Act}></form></details>`;
}

// When a kitchen takes orders and guests come: told to guests, set by the owner.
import { write } from "../api.js";
import { count } from "../format.js";
import { Act, html, Trouble, useAction, useState } from "../ui.js";

/** @typedef {{ days?: string[], from_minute: number, to_minute: number }} Time */

const week = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"];
/** As the reader's language has it. 5 January 1970 was a Monday.
 * @param {string} day */
const named = day => new Intl.DateTimeFormat (undefined, { weekday: "short", timeZone: "UTC" }).format (new Date (Date.UTC (1970, 0, 5 + week.indexOf (day))));

/** @param {number} minute "17:30" */
const clock = minute => `${String (Math.floor (minute / 60) % 24).padStart (2, "0")}:${String (minute % 60).padStart (2, "0")}`;
/** @param {string} text "17:30" */
export const minuteOf = text => Number (text.slice (0, 2)) * 60 + Number (text.slice (3, 5));

/** "Tue to Sun", or each by itself.
 * @param {string[] | undefined} days */
function those (days) {
  if (!days) return "every day";
  const first = week.indexOf (days[0]), last = days[days.length - 1];
  return days.length > 2 && week.indexOf (last) - first === days.length - 1 ? `${named (days[0])} to ${named (last)}` : days.map (named).join (", ");
}

/** What guests are told.
 * @param {{ provider: any }} props */
export function Hours ({ provider }) {
  const { times = [], last_orders_minutes: last, ready_minutes: ready } = provider.opening ?? {};
  return html`${times.length > 0 && html`<p>Takes orders ${times.map ((/** @type {Time} */ one) =>
    `${those (one.days)}, ${clock (one.from_minute)} to ${clock (one.to_minute)}`).join ("; ")}${last ? `, the last ${count (last, "minute")} before` : ""}.</p>`}
    ${ready && html`<p>Ready ${count (ready, "minute")} after you order.</p>`}`;
}

/** @param {{ provider: any, reload: () => void }} props */
export function HoursEdit ({ provider, reload }) {
  const [times, setTimes] = useState (/** @type {Time[]} */ (provider.opening?.times ?? []));
  const [last, setLast] = useState (provider.opening?.last_orders_minutes ?? 0), [ready, setReady] = useState (provider.opening?.ready_minutes ?? "");
  const save = useAction ((options, opening) => {
    // PUT keeps what it leaves out. Unlike PATCH and `clear`, it also works before an upgrade is finished.
    const removed = ["last_orders_minutes", "ready_minutes"].filter (name => name in (provider.opening ?? {}) && !(name in opening));
    const clear = removed.length > 0 ? removed.map (name => "opening." + name) : undefined;
    return write ("PUT", `/v1/providers/${provider.id}`, { ...provider, opening, clear }, options);
  });
  const change = (/** @type {number} */ at, /** @type {Partial<Time>} */ part) => setTimes (times.map ((one, i) => i === at ? { ...one, ...part } : one));
  const submit = async (/** @type {SubmitEvent} */ event) => {
    event.preventDefault ();
    const opening = { // who closes at two or at midnight closes on the next day
      times: times.map (({ days, from_minute: from, to_minute: to }) => ({ ...(days && { days }), from_minute: from, to_minute: to % 1440 > from ? to % 1440 : to % 1440 + 1440 })),
      ...(last && { last_orders_minutes: Number (last) }), ...(ready && { ready_minutes: Number (ready) }) };
    if (await save.run (opening)) reload ();
  };
  return html`<details><summary>When you take orders</summary><form onSubmit=${submit}>
    ${times.length === 0 && html`<p>At any time.</p>`}
    ${times.map ((one, at) => html`<fieldset class="times"><legend class="quiet">${`Times ${at + 1}`}</legend>
      ${week.map (day => html`<label class="chip"><input type="checkbox" checked=${one.days?.includes (day) ?? true} onChange=${() => {
        const days = week.filter (other => (one.days?.includes (other) ?? true) !== (other === day));
        if (days.length > 0) change (at, { days: days.length === 7 ? undefined : days });
        else setTimes ([...times]); // at least one day
      }} /><span>${named (day)}</span></label>`)}
      <label>From<input type="time" required value=${clock (one.from_minute)} onChange=${(/** @type {any} */ event) => event.target.value && change (at, { from_minute: minuteOf (event.target.value) })} /></label>
      <label>To<input type="time" required value=${clock (one.to_minute)} onChange=${(/** @type {any} */ event) => event.target.value && change (at, { to_minute: minuteOf (event.target.value) })} /></label>
      <button type="button" class="plain" onClick=${() => setTimes (times.filter ((_, i) => i !== at))}>Remove</button></fieldset>`)}
    <p><button type="button" class="plain" disabled=${times.length >= 21} onClick=${() => setTimes ([...times, { from_minute: 660, to_minute: 1320 }])}>Add times</button></p>
    <div class="grid"><label>Minutes from the last order to closing<input type="number" min="0" max="720" value=${last} onInput=${(/** @type {any} */ event) => setLast (event.target.value)} /></label>
      <label>Minutes until an order is ready<input type="number" min="1" max="1440" placeholder="No promise" value=${ready} onInput=${(/** @type {any} */ event) => setReady (event.target.value)} /></label></div>
    <${Trouble} error=${save.error} /><${Act} action=${save} type="submit" class="secondary">Save the hours</${Act}></form></details>`;
}

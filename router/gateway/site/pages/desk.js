// The provider's side: arrivals and departures, orders as they come, what is offered and how much of it.
import { newKey, readAll, write } from "../api.js";
import { addDays, decimal, firstTime, minorUnits, moment, span, today } from "../format.js";
import { ChoicesEdit } from "./choices.js";
import { Deliveries, teamOf } from "./deliveries.js";
import { HoursEdit } from "./hours.js";
import { NewTables, tablesOf } from "./table.js";
import { Act, Badge, fields, go, html, Loaded, Title, Trouble, useAction, useLoad, useState } from "../ui.js";
import { Contact } from "./contact.js";

/** What may be done with an order next, in the words on the button. */
const next = /** @type {Record<string, [string, string][]>} */ ({
  placed: [["accept", "Accept"], ["decline", "Decline"]], accepted: [["prepare", "Start cooking"]], preparing: [["ready", "Ready"]],
  ready: [["collect", "Collected"]],
});
const columns = [["placed", "New"], ["accepted", "Accepted"], ["preparing", "Being prepared"], ["ready", "Ready"]];

/** @param {{ order: any, dishes: Record<string, any>, reload: () => void }} props */
function Ticket ({ order, dishes, reload }) {
  const advance = useAction ((options, event) => write ("POST", `/v1/orders/${order.id}/${event}`, {}, options));
  return html`<article class="ticket"><small>${moment (order.created_at)}</small>
    <ul>${order.lines.map ((/** @type {any} */ line) => html`<li>${line.quantity ?? 1} × ${line.name ?? dishes[line.offer]?.name ?? "?"}${line.options && html` <small>${line.options.join (", ")}</small>`}</li>`)}</ul>
    <${Contact} of=${order} />${order.note && html`<p class="note">${order.note}</p>`}${order.address && html`<p><small>To ${order.address}</small></p>`}
    <${Trouble} error=${advance.error} />
    ${order.address && html`<p><a href=${"#/orders/" + order.id}>${order.courier ? "A courier comes for it" : "It waits for a courier"}</a></p>`}
    <div class="actions">${(order.state === "ready" && order.address ? [] : next[order.state] ?? []).map (([event, name]) => html`<${Act} action=${advance} class=${event === "decline" ? "secondary outline" : ""}
      onClick=${async () => { await advance.run (event); reload (); }}>${name}</${Act}>`)}</div></article>`;
}

/** @param {{ provider: any, offers: any[] }} props */
function Kitchen ({ provider, offers }) {
  const dishes = Object.fromEntries (offers.map (offer => [offer.id, offer]));
  const first = (/** @type {any} */ a, /** @type {any} */ b) => a.created_at.localeCompare (b.created_at); // come, first served
  const board = useLoad (async () => Object.fromEntries (await Promise.all (columns.map (async ([state]) =>
    [state, (await readAll (`/v1/orders?provider=${provider.id}&state=${state}`, "orders")).sort (first)]))), [provider.id], 1500, provider.id);
  return html`<section><h2>Orders</h2><${Loaded} of=${board}>${(/** @type {any} */ data) => html`<div class="board">${columns.map (([state, name]) => html`
    <section aria-label=${name}><h3>${name} <small>${data[state].length}</small></h3>
      ${data[state].map ((/** @type {any} */ order) => html`<${Ticket} key=${order.id} order=${order} dishes=${dishes} reload=${board.reload} />`)}</section>`)}</div>`}</${Loaded}></section>`;
}

/** What the desk may do with a guest next. @type {Record<string, [string, string, any?][]>} */
const attend = { requested: [["decide", "Approve", { decision: "approve" }], ["decide", "Decline", { decision: "decline" }]],
  confirmed: [["check-in", "Check in"], ["no-show", "Did not come"]], checked_in: [["check-out", "Check out"], ["undo", "Undo"]],
  no_show: [["check-in", "Came after all"], ["undo", "Undo"]], completed: [["undo", "Undo"]] };

/** @param {{ booking: any, offers: Record<string, any>, today: boolean, reload: () => void }} props */
function Guest ({ booking, offers, today, reload }) {
  const step = useAction ((options, verb, body) => write ("POST", `/v1/reservations/${booking.id}/${verb}`, body, options));
  const stage = booking.stage ?? "";
  return html`<article class="ticket">${booking.items.filter ((/** @type {any} */ item) => offers[item.offer]).map ((/** @type {any} */ item) => html`
    <div><a href=${"#/bookings/" + booking.id}><strong>${offers[item.offer].name}</strong></a><br/>${span (item, offers[item.offer])}</div>`)}
    <${Contact} of=${booking} />${booking.note && html`<p class="note">${booking.note}</p>`}${stage !== "confirmed" && stage && html`<p><${Badge} state=${stage} /></p>`}
    <${Trouble} error=${step.error} />
    <div class="actions">${(today || stage === "requested" ? attend[stage] ?? [] : []).map (([verb, name, body]) => html`<${Act} action=${step}
      class=${verb === "no-show" || verb === "undo" || body?.decision === "decline" ? "secondary outline" : ""} onClick=${async () => { await step.run (verb, body); reload (); }}>${name}</${Act}>`)}</div></article>`;
}

/** @param {{ provider: any, offers: any[] }} props */
function House ({ provider, offers }) {
  const [day, setDay] = useState (today ());
  const known = Object.fromEntries (offers.map (offer => [offer.id, { ...offer, zone: provider.zone }]));
  const lists = [["Asking", "stage=requested"],
    ...["Arriving", "Staying", "Leaving"].map (name => [name, `guests=${name.toLowerCase ()}&day=${day}`])];
  const bookings = useLoad (() => Promise.all (lists.map (([, filter]) => readAll (`/v1/reservations?provider=${provider.id}&${filter}`, "reservations"))),
    [provider.id, day], 5000, provider.id);
  const [word, setWord] = useState ("");
  const found = useLoad (() => word ? readAll (`/v1/reservations?provider=${provider.id}&find=${encodeURIComponent (word)}`, "reservations") : Promise.resolve ([]), [provider.id, word]);
  return html`<section><h2>Guests</h2>
    <form role="search" onSubmit=${(/** @type {SubmitEvent} */ event) => setWord (fields (event).word.trim ())}>
      <fieldset role="group"><input name="word" type="search" maxlength="120" aria-label="A guest's name, or a reference" placeholder="Name or reference" />
        <button type="submit" class="secondary">Find</button></fieldset></form>
    ${word && html`<${Loaded} of=${found}>${(/** @type {any[]} */ those) => those.length === 0 ? html`<p>Nobody of that name.</p>` : html`<ul class="rows">${those.map (booking => html`
      <li key=${booking.id}><a href=${"#/bookings/" + booking.id}><span><strong>${booking.reference}</strong> ${booking.items.map ((/** @type {any} */ item) =>
        known[item.offer] ? `${known[item.offer].name}, ${span (item, known[item.offer])}` : "").join ("; ")} ${booking.contact?.name ?? booking.note}</span><${Badge} state=${booking.stage ?? booking.state} /></a></li>`)}</ul>`}</${Loaded}>`}
    <label class="narrow">Day<input type="date" value=${day} onChange=${(/** @type {any} */ event) => event.target.value && setDay (event.target.value)} /></label>
    <${Loaded} of=${bookings}>${(/** @type {any[][]} */ all) => html`<div class="board">${lists.map (([name], i) => html`
      <section aria-label=${name}><h3>${name} <small>${all[i].length}</small></h3>${all[i].length === 0 && html`<p>Nobody</p>`}${all[i].map (booking => html`
        <${Guest} key=${booking.id} booking=${booking} offers=${known} today=${day === today ()} reload=${bookings.reload} />`)}</section>`)}</div>`}</${Loaded}></section>`;
}

/** @param {{ offer: any, owner: boolean, reload: () => void }} props */
function OfferEdit ({ offer, owner, reload }) {
  const save = useAction (async (options, price, capacity, state) => {
    if (price !== offer.price_minor) {
      const { id, version, updated_at: _, ...rest } = offer; // the whole is replaced, as it was read
      await write ("PUT", `/v1/offers/${id}`, { ...rest, price_minor: price }, { ...options, version });
    }
    if (capacity !== offer.capacity) await write ("PUT", `/v1/offers/${offer.id}/capacity`, { capacity }, { ...options, key: newKey () });
    if (state !== offer.state) await write ("PUT", `/v1/offers/${offer.id}/state`, { state }, { ...options, key: newKey () });
    return true;
  });
  const submit = async (/** @type {SubmitEvent} */ event) => {
    const { price, capacity, state } = fields (event);
    if (await save.run (minorUnits (price, offer.currency), Number (capacity), state)) reload ();
  };
  return html`<form class="edit" onSubmit=${submit} aria-label=${offer.name}>
    <strong>${offer.name}</strong>
    <label>Price, ${offer.currency}<input name="price" inputmode="decimal" pattern="[0-9]+([.,][0-9]+)?" required readonly=${!owner} value=${decimal (offer.price_minor, offer.currency)} /></label>
    <label>How many<input name="capacity" type="number" min="0" required value=${offer.capacity} /></label>
    <label>Sale<select name="state">${["open", "paused", "closed"].map (state => html`<option value=${state} selected=${state === offer.state}>${state}</option>`)}</select></label>
    <${Act} action=${save} type="submit" class="secondary">Save</${Act}>
    <${Trouble} error=${save.error} /></form>`;
}

/** What each kind of business sells, and by what.
 * @type {Record<string, [string, string]>} */
const shapes = { hotel: ["room", "night"], restaurant: ["dish", "pool"], band: ["band", "night"], sports_club: ["sport", "hour"], conference_hall: ["hall", "hour"], other: ["other", "night"] };

/** @param {{ provider: any, reload: () => void }} props */
function NewOffer ({ provider, reload }) {
  const [kind, bucket] = shapes[provider.kind];
  const add = useAction (async (options, values) => {
    const from = today (), to = addDays (from, 366);
    const range = bucket === "night" ? { from, to } : bucket === "hour" ? { from: firstTime (from, provider.zone), to: firstTime (to, provider.zone) } : {};
    const currency = values.currency.toUpperCase (), sent = minorUnits (values.price, currency);
    const made = await write ("POST", "/v1/offers", { provider: provider.id, kind, bucket_kind: bucket, ...range, name: values.name, currency,
      ...(values.description && { description: values.description }), price_minor: sent, capacity: Number (values.capacity) }, options);
    // For the first offer in a currency, only this answer says how many decimals it has.
    const meant = minorUnits (values.price, currency);
    return meant === sent ? made : write ("PATCH", "/v1/offers/" + made.id, { price_minor: meant });
  });
  const submit = async (/** @type {SubmitEvent} */ event) => {
    const form = /** @type {HTMLFormElement} */ (event.target);
    if (await add.run (fields (event))) { form.reset (); reload (); }
  };
  return html`<details><summary>Offer something new</summary><form onSubmit=${submit}>
    <div class="grid"><label>Name<input name="name" required maxlength="120" /></label><label>Description<input name="description" maxlength="2000" /></label></div>
    <div class="grid"><label>Price<input name="price" inputmode="decimal" pattern="[0-9]+([.,][0-9]+)?" required /></label>
      <label>Currency<input name="currency" pattern="[A-Za-z]{3}" required value="GBP" /></label><label>How many<input name="capacity" type="number" min="0" required value="1" /></label></div>
    <${Trouble} error=${add.error} /><${Act} action=${add} type="submit">Put it on sale</${Act}></form></details>`;
}

/** @param {{ reload: () => void }} props */
function NewProvider ({ reload }) {
  const add = useAction ((options, values) => write ("POST", "/v1/providers", values, options));
  const submit = async (/** @type {SubmitEvent} */ event) => {
    const form = /** @type {HTMLFormElement} */ (event.target), values = fields (event);
    if (!values.description) delete values.description;
    if (!values.zone) delete values.zone;
    const made = await add.run (values);
    if (made) { form.reset (); reload (); go ("/desk/" + made.id); }
  };
  return html`<details><summary>Open a new business</summary><form onSubmit=${submit}>
    <div class="grid"><label>Kind<select name="kind">${Object.keys (shapes).map (kind => html`<option value=${kind}>${kind.replaceAll ("_", " ")}</option>`)}</select></label>
      <label>Name<input name="name" required maxlength="120" /></label></div>
    <div class="grid"><label>Description<input name="description" maxlength="2000" /></label>
      <label>Time zone<input name="zone" maxlength="64" value=${Intl.DateTimeFormat ().resolvedOptions ().timeZone} /></label></div>
    <${Trouble} error=${add.error} /><${Act} action=${add} type="submit">Open it</${Act}></form></details>`;
}

/** Where somebody works.
 * @param {import ("../app.js").Session} session */
async function businesses (session) {
  return readAll (session.roles.includes ("admin") ? "/v1/providers" : "/v1/providers?mine=true", "providers");
}

/** @param {{ provider: any, team: any, reload: () => void }} props */
function Team ({ provider, team, reload }) {
  const path = `/v1/providers/${provider.id}/members`;
  const add = useAction ((options, login, role) => write ("POST", path, { members: [{ login, role }] }, options));
  const remove = useAction ((options, member) => write ("DELETE", `${path}/${member}`, undefined, options));
  const submit = async (/** @type {SubmitEvent} */ event) => {
    const form = /** @type {HTMLFormElement} */ (event.target), { login, role } = fields (event);
    if (await add.run (login, role)) { form.reset (); reload (); }
  };
  return html`<details><summary>Who works here</summary>
    ${team.any_staff && html`<p>Everybody with the role staff may act for ${provider.name}, as before. The first people that you add end that.</p>`}
    <ul>${team.members.map ((/** @type {any} */ one) => html`<li>${one.login ?? (one.member === provider.owner ? "the owner" : one.member)}, ${one.role}
      ${one.member !== provider.owner && html` <${Act} action=${remove} class="plain" onClick=${async () => { await remove.run (one.member); reload (); }}>Remove</${Act}>`}</li>`)}</ul>
    <${Trouble} error=${remove.error} />
    <form onSubmit=${submit}><div class="grid"><label>Login of somebody new<input name="login" required minlength="3" maxlength="64" autocapitalize="none" autocomplete="off" /></label>
      <label>Works as<select name="role">${["staff", "kitchen", "courier", "owner"].map (role => html`<option value=${role}>${role}</option>`)}</select></label></div>
    <${Trouble} error=${add.error} /><${Act} action=${add} type="submit">Add</${Act}></form></details>`;
}

/** @param {{ id?: string, session: import ("../app.js").Session }} props */
export function Desk ({ id, session }) {
  const mine = useLoad (() => businesses (session), []);
  return html`<${Loaded} of=${mine}>${(/** @type {any[]} */ providers) => {
    const provider = providers.find (one => one.id === id) ?? providers[0];
    return html`<${Title} name=${provider?.name ?? "Your business"} />${providers.length > 1 && html`<nav class="tabs" aria-label="Businesses"><ul>${providers.map (one => html`<li><a href=${"#/desk/" + one.id}
        aria-current=${one === provider ? "page" : undefined}>${one.name}</a></li>`)}</ul></nav>`}
      ${provider ? html`<${Business} key=${provider.id} provider=${provider} session=${session} reload=${mine.reload} />` : html`<p>You have no business here yet.</p>`}
      ${session.roles.some (role => ["staff", "operator", "admin"].includes (role)) && html`<${NewProvider} reload=${mine.reload} />`}`;
  }}</${Loaded}>`;
}

/** @param {{ provider: any, session: import ("../app.js").Session, reload: () => void }} props */
function Business ({ provider, session, reload }) {
  const team = useLoad (() => teamOf (provider.id, session), [provider.id]), role = team.data?.role;
  const offers = useLoad (() => readAll (`/v1/offers?provider=${provider.id}`, "offers"), [provider.id]);
  if (role === "courier") return html`<${Deliveries} provider=${provider} session=${session} />`;
  return html`<${Loaded} of=${team}>${() => html`<${Loaded} of=${offers}>${(/** @type {any[]} */ all) => html`
    ${provider.kind === "restaurant" && html`<${Kitchen} provider=${provider} offers=${all} />`}
    ${(provider.kind !== "restaurant" || tablesOf (all).length > 0) && ["owner", "staff"].includes (role) && html`<${House} provider=${provider} offers=${all} />`}
    <section><h2>On offer</h2>${all.map (offer => html`<${OfferEdit} key=${offer.id + offer.version} offer=${offer} owner=${role === "owner"} reload=${offers.reload} />
      ${role === "owner" && offer.kind === "dish" && html`<${ChoicesEdit} key=${"choices" + offer.id + offer.version} offer=${offer} reload=${offers.reload} />`}`)}
      ${role === "owner" && html`<${NewOffer} provider=${provider} reload=${offers.reload} />`}
      ${role === "owner" && provider.kind === "restaurant" && html`<${NewTables} provider=${provider} currency=${all[0]?.currency ?? "GBP"} reload=${offers.reload} />`}
      ${role === "owner" && provider.kind === "restaurant" && html`<${HoursEdit} key=${provider.version} provider=${provider} reload=${reload} />`}
      ${role === "owner" && team.data && html`<${Team} provider=${provider} team=${team.data} reload=${team.reload} />`}</section>`}</${Loaded}>`}</${Loaded}>`;
}

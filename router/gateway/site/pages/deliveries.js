// Orders on their way: what a courier may claim, and what he has.
import { read, readAll, Refusal, write } from "../api.js";
import { moment } from "../format.js";
import { Act, Badge, html, Loaded, Trouble, useAction, useLoad } from "../ui.js";
import { Contact } from "./contact.js";

/** Who acts for a provider, and as what the reader does: owner, staff, kitchen, courier, or not at all.
 * @param {string} provider @param {import ("../app.js").Session} session */
export async function teamOf (provider, session) {
  const is = (/** @type {string} */ name) => session.roles.includes (name);
  const team = await read (`/v1/providers/${provider}/members`).catch (error => {
    if (error instanceof Refusal && error.problem.status === 403) return { members: [] };
    throw error;
  });
  const role = is ("admin") || is ("operator") ? "owner" : team.members.find ((/** @type {any} */ one) => one.member === session.user)?.role
    ?? (team.any_staff ? is ("staff") ? "owner" : is ("courier") ? "courier" : undefined : undefined);
  return { ...team, role };
}

/** What somebody who delivers may do next, in the words on the button.
 * @param {any} order @param {import ("../app.js").Session} session @param {string | undefined} role
 * @returns {[string, string][]} */
export function bringing (order, session, role) {
  if (!order.address) return [];
  if (order.courier === session.user)
    return order.state === "ready" ? [["pick_up", "I have it"]] : order.state === "in_transit" ? [["deliver", "Delivered"], ["fail", "Could not deliver it"]] : [];
  return role === "courier" && !order.courier && ["accepted", "preparing", "ready"].includes (order.state) ? [["claim", "I will bring it"]] : [];
}

/** @param {{ order: any, session: import ("../app.js").Session, reload: () => void }} props */
function Parcel ({ order, session, reload }) {
  const act = useAction ((options, event) => write ("POST", `/v1/orders/${order.id}/${event}`, {}, options));
  return html`<article class="ticket"><a href=${"#/orders/" + order.id}><strong>${order.address}</strong></a> <${Badge} state=${order.state} />
    <small class="line">${moment (order.created_at)}</small><${Contact} of=${order} />${order.note && html`<p class="note">${order.note}</p>`}
    <${Trouble} error=${act.error} /><div class="actions">${bringing (order, session, "courier").map (([event, name]) => html`<${Act} action=${act}
      class=${event === "fail" ? "secondary outline" : ""} onClick=${async () => { await act.run (event); reload (); }}>${name}</${Act}>`)}</div></article>`;
}

/** @param {{ provider: any, session: import ("../app.js").Session }} props */
export function Deliveries ({ provider, session }) {
  const orders = useLoad (async () => (await Promise.all (["accepted", "preparing", "ready", "in_transit"].map (state =>
    readAll (`/v1/orders?provider=${provider.id}&state=${state}`, "orders")))).flat ().filter (order => order.address), [provider.id], 3000, provider.id);
  return html`<section><h2>Deliveries</h2><${Loaded} of=${orders}>${(/** @type {any[]} */ all) => html`<div class="board">
    ${/** @type {[string, any[]][]} */ ([["Waiting for a courier", all.filter (order => !order.courier)], ["Mine", all.filter (order => order.courier === session.user)]])
      .map (([name, those]) => html`<section aria-label=${name}><h3>${name} <small>${those.length}</small></h3>${those.length === 0 && html`<p>Nothing</p>`}
        ${those.map (order => html`<${Parcel} key=${order.id} order=${order} session=${session} reload=${orders.reload} />`)}</section>`)}</div>`}</${Loaded}></section>`;
}

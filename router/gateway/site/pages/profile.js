// What somebody says of himself, all that is kept about him, and a new password by a link.
import { read, readAll, write } from "../api.js";
import { Act, fields, go, html, Loaded, Title, Trouble, useAction, useLoad, useState } from "../ui.js";

/** @param {{ session: import ("../app.js").Session }} props */
export function Profile ({ session }) {
  const path = `/v1/users/${encodeURIComponent (session.login ?? "")}/profile`;
  const mine = useLoad (() => read (path), [path]);
  const [done, setDone] = useState ("");
  const save = useAction ((options, profile, version) => write ("PUT", path, { profile, version }, options));
  const download = useAction (async () => {
    const rows = await readAll ("/v1/me/data", "rows", Infinity);
    for (const invoice of await readAll ("/v1/me/data", "invoices", Infinity))
      rows.push ({ what: "invoice", invoice });
    const link = document.createElement ("a");
    link.href = URL.createObjectURL (new Blob ([JSON.stringify (rows, null, 2)], { type: "application/json" }));
    link.download = `${session.login}.json`;
    link.click ();
    URL.revokeObjectURL (link.href);
    return true;
  });
  return html`<${Title} name="My details" /><${Loaded} of=${mine}>${(/** @type {any} */ { profile, version }) => {
    const submit = async (/** @type {SubmitEvent} */ event) => {
      const { addresses, ...rest } = fields (event), lines = addresses.split ("\n").map (line => line.trim ()).filter (Boolean);
      const said = Object.fromEntries (Object.entries (rest).filter (([, value]) => value.trim ()));
      setDone ("");
      if (await save.run ({ ...said, ...(lines.length && { addresses: lines }) }, version)) { setDone ("Saved."); mine.reload (); }
    };
    return html`<form class="narrow" onSubmit=${submit}>
      <label>Name<input name="name" maxlength="120" autocomplete="name" value=${profile.name ?? ""} /></label>
      <label>Telephone<input name="telephone" type="tel" maxlength="40" autocomplete="tel" value=${profile.telephone ?? ""} /></label>
      <label>E-mail<input name="email" type="email" maxlength="254" autocomplete="email" value=${profile.email ?? ""} /></label>
      <label>Addresses, one a line<textarea name="addresses" rows="3" maxlength="2400" autocomplete="street-address" value=${(profile.addresses ?? []).join ("\n")}></textarea></label>
      <label>Language<input name="language" minlength="2" maxlength="35" value=${profile.language ?? navigator.language} /></label>
      <${Trouble} error=${save.error} /><p role="status">${done}</p>
      <${Act} action=${save} type="submit">Save</${Act}></form>
      <h2>What is kept about you</h2>
      <p>Your account, bookings, orders and messages, in one file. To have it all erased, ask an administrator.</p>
      <${Trouble} error=${download.error} /><div class="actions"><${Act} action=${download} class="secondary" onClick=${() => download.run ()}>Download it</${Act}></div>`;
  }}</${Loaded}>`;
}

/** Where a link for a forgotten password leads: "#/reset/LOGIN/CODE".
 * @param {{ id: string, reload: () => Promise<void> }} props */
export function Reset ({ id, reload }) {
  const [login, code] = id.split ("/").map (decodeURIComponent);
  const set = useAction (async (options, password) => {
    await write ("POST", "/v1/reset", { login, old_password: code, new_password: password }, options);
    await write ("POST", "/v1/session", { login, password });
    return true;
  });
  const submit = async (/** @type {SubmitEvent} */ event) => {
    if (!await set.run (fields (event).password)) return;
    await reload ();
    go ("/");
  };
  return html`<${Title} name="A new password">For ${login}</${Title}><form class="narrow" onSubmit=${submit}>
    <input type="hidden" autocomplete="username" value=${login} />
    <label>New password<input name="password" type="password" required minlength="8" maxlength="256" autocomplete="new-password" /></label>
    <${Trouble} error=${set.error} /><${Act} action=${set} type="submit">Set it, and log in</${Act}></form>`;
}

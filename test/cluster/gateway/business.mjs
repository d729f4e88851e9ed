// The routes of changes and suspension, for routes.mjs.
import assert from "node:assert/strict";
import { admin, good } from "./door.mjs";

const send = async (verb, path, body) => (await good (verb, path, { token: admin, body })).json;

async function repriced () {
  const { id: provider, owner } = await send ("POST", "/v1/providers", { kind: "restaurant", name: "Pot" });
  const { id } = await send ("POST", "/v1/offers", { provider, kind: "dish", name: "Soup", price_minor: 500, currency: "EUR" });
  await send ("PATCH", `/v1/offers/${id}`, { price_minor: 5 });
  return { path: `/v1/providers/${provider}`, actor: owner };
}

export const businessRoutes = {
  list_changes: async () => {
    const path = `${(await repriced ()).path}/changes`;
    return { path, token: admin, wrong: { path: `${path}?preview=true`, field: "actor" },
      check: json => assert.deepEqual (json.changes[0].prices, [{ part: "base", before: 500, after: 5 }]) };
  },
  undo_changes: async () => {
    const { path, actor } = await repriced (), body = { actor, starts_at: "2020-01-01T00:00:00Z", ends_at: "2100-01-01T00:00:00Z" };
    return { path: `${path}/changes/undo`, token: admin, body, wrong: { body: { ...body, ends_at: body.starts_at }, field: "ends_at" },
      check: json => assert.deepEqual (json.changes.map (one => one.outcome), ["undone"]) };
  },
  suspend_provider: async () => ({ path: `${(await repriced ()).path}/suspension`, token: admin, body: {},
    wrong: { body: { resume: "soon" }, field: "resume" }, check: json => assert.ok (json.suspended_at) }),
};

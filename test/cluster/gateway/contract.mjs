// Checks responses, streams and webhooks against the gateway's OpenAPI description. The published description allows
// new fields, so that generated clients survive an upgrade. Here an undeclared field, header or status is an error.
import assert from "node:assert/strict";
import { createRequire } from "node:module";
import { resolve } from "node:path";

const require = createRequire (resolve (process.env.BIN ?? "build", "npm/package.json"));
const Ajv = require ("ajv/dist/2020"), addFormats = require ("ajv-formats");

const uncheckedFetch = globalThis.fetch;
const openapi = await (await uncheckedFetch (`${process.env.MAITRE_URL}/openapi.json`)).json ();
const docs = await (await uncheckedFetch (`${process.env.MAITRE_URL}/docs`)).text ();

// Headers of HTTP itself and of CORS, which OpenAPI does not describe.
const TRANSPORT = /^(connection|keep-alive|date|server|vary|allow|transfer-encoding|x-content-type-options|content-(type|length|encoding)|access-control-.*)$/;

/** A copy of the schema in which objects allow only their declared fields. */
function strict (schema) {
  if (Array.isArray (schema)) return schema.map (strict);
  if (schema === null || typeof schema !== "object") return schema;
  const copy = Object.fromEntries (Object.entries (schema).map (([name, value]) => [name, strict (value)]));
  if (typeof copy.$ref === "string") copy.$ref = copy.$ref.replace ("#/components/schemas/", "");
  if (copy.type === "object") copy.additionalProperties ??= false;
  return copy;
}

const ajv = addFormats (new Ajv ({ allErrors: true, allowUnionTypes: true, inlineRefs: false }));
for (const [name, schema] of Object.entries (openapi.components.schemas)) ajv.addSchema (strict (schema), name);
const compiled = new Map ();

function checkValue (schema, value, where) {
  if (!compiled.has (schema)) compiled.set (schema, ajv.compile (strict (schema)));
  const validate = compiled.get (schema);
  if (validate (value)) return;
  const errors = validate.errors.map (error => `${error.instancePath} ${error.message} ${JSON.stringify (error.params)}`);
  assert.fail (`${where} does not match openapi.json: ${errors.slice (0, 5).join ("; ")}`);
}

const follow = node => node?.$ref ? node.$ref.split ("/").slice (1).reduce ((at, name) => at[name], openapi) : node;

// As in the gateway, the path with the most literal text wins.
const literalLength = path => path.replace (/\{\w+\}/g, "").length;
const routes = Object.entries (openapi.paths).sort (([a], [b]) => literalLength (b) - literalLength (a))
  .map (([path, verbs]) => ({ verbs, pattern: new RegExp (`^${path.replaceAll (".", "\\.").replace (/\{\w+\}/g, "[^/]+")}$`) }));

/** The description of the response with this status; undefined if there is none. */
function describedResponse (verb, path, status) {
  const name = verb === "HEAD" ? "get" : verb.toLowerCase ();
  const operation = routes.find (route => route.verbs[name] && route.pattern.test (path))?.verbs[name];
  if (operation) return follow (operation.responses[status]);
  return status >= 400 ? openapi.components.responses.Problem : undefined;
}

/** Passes a stream of Server-Sent Events through, and fails it at the first message that does not match. */
function checkedStream (schema, where) {
  const decoder = new TextDecoder ();
  let pending = "";
  return new TransformStream ({
    transform (chunk, controller) {
      const messages = (pending + decoder.decode (chunk, { stream: true })).split ("\n\n");
      pending = messages.pop ();
      for (const message of messages) {
        const parts = /^id: [\w-]+(?:\nevent: (\w+)\ndata: (.*))?$/.exec (message);
        assert.ok (parts, `${where}: an unexpected message: ${message}`);
        if (parts[2] === undefined) continue;
        checkValue (schema, JSON.parse (parts[2]), where);
        assert.equal (parts[1], JSON.parse (parts[2]).kind);
      }
      controller.enqueue (chunk);
    },
  });
}

/** Throws unless the response matches the description. Returns a response whose body is still unread. */
export async function checkResponse (verb, path, response) {
  const where = `${verb} ${path} (${response.status})`, described = describedResponse (verb, path, response.status);
  assert.ok (described, `${where}: openapi.json does not declare this status`);
  for (const [name, value] of response.headers) {
    if (TRANSPORT.test (name)) continue;
    const declared = Object.keys (described.headers ?? {}).find (one => one.toLowerCase () === name);
    assert.ok (declared, `${where}: openapi.json does not declare the header ${name}`);
    checkValue (follow (described.headers[declared]).schema, value, `${where}: the header ${name}`);
  }
  if (verb === "HEAD" || !described.content) return response;
  const type = response.headers.get ("content-type")?.split (";")[0], content = described.content[type];
  assert.ok (content, `${where}: openapi.json does not declare the type ${type}`);
  if (type === "text/event-stream")
    return new Response (response.body.pipeThrough (checkedStream (content["x-data-schema"], where)), response);
  const text = await response.clone ().text (), body = type.endsWith ("json") ? JSON.parse (text) : text;
  checkValue (content.schema, body, where);
  if (type === "application/problem+json") {
    assert.equal (body.status, response.status, where);
    assert.equal (body.type, `/docs#${body.reason}`, where);
    assert.ok (docs.includes (`id="${body.reason}"`), `${where}: /docs has no page for ${body.reason}; add it to client/manual/reference/reasons.md`);
  }
  return response;
}

/** Throws unless a request from maitre-worker matches the description. The names of the headers are in lower case. */
export function checkWebhook (headers, body) {
  const { parameters, requestBody } = openapi.webhooks.event.post;
  for (const { name, schema } of parameters) checkValue (schema, headers[name], `the webhook's header ${name}`);
  checkValue (requestBody.content[headers["content-type"]].schema, JSON.parse (body), "a webhook");
}

/** From now on, fetch checks every response of the API, from whichever gateway it comes. */
export function checkEveryFetch () {
  globalThis.fetch = async (address, options = {}) => {
    const response = await uncheckedFetch (address, options), { pathname } = new URL (address);
    const verb = options.method ?? "GET";
    return /^\/(v1|\.well-known)\//.test (pathname) && verb !== "OPTIONS" ? checkResponse (verb, pathname, response) : response;
  };
}

// The API's types, looked up by route in those that are generated from /openapi.json.
import type { components, paths } from "openapi";

export type Schemas = components["schemas"];
export type Provider = Schemas["Provider"];
export type Offer = Schemas["Offer"];
export type Reservation = Schemas["Reservation"];
export type Order = Schemas["Order"];
export type Problem = Schemas["Problem"];
export type Session = components["responses"]["Session"]["content"]["application/json"];

export type Verb = "get" | "post" | "put" | "patch" | "delete";

/** The routes that take this HTTP method. */
export type Path<V extends Verb> = { [P in keyof paths]: paths[P][V] extends object ? P : never }[keyof paths];

type Part<Value> = [NonNullable<Value>] extends [never] ? unknown : NonNullable<Value>;

/** The parameters of a route's path and of its query string, in one object. */
export type Params<V extends Verb, P extends Path<V>> = paths[P][V] extends {
  parameters: { path?: infer InPath; query?: infer InQuery };
}
  ? Part<InPath> & Part<InQuery>
  : never;

export type Body<V extends Verb, P extends Path<V>> = paths[P][V] extends { requestBody?: { content: infer Content } }
  ? Content extends { "application/json": infer Json }
    ? Json
    : Blob
  : undefined;

export type Result<V extends Verb, P extends Path<V>> = paths[P][V] extends { responses: infer Responses }
  ? Responses[keyof Responses & (200 | 201)] extends { content: { "application/json": infer Json } }
    ? Json
    : unknown
  : never;

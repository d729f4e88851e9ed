// The one place that talks to the gateway. A login is a cookie that scripts cannot read, so no token is kept here.
import { isEmbedded } from "@/app/embedded";
import { pageGuestKey } from "./guest-key";
import { hadPresentLogin } from "./login-change";
import type { Body, Params, Path, Problem, Result, Verb } from "./types";

/** An error response. Status 0 means that the gateway could not be reached. */
export class Refusal extends Error {
  constructor(readonly problem: Problem) {
    super(problem.detail);
  }
}

export const isRefusal = (error: unknown, ...reasons: string[]): error is Refusal =>
  error instanceof Refusal && (reasons.length === 0 || reasons.includes(error.problem.reason ?? ""));

export interface Options {
  /** Call as this guest without an account. The default is the key in the page's address, if it has one. */
  guestKey?: string;
  signal?: AbortSignal;
  /** The time limit for one attempt. */
  timeoutMs?: number;
  /** For a write that may be repeated after a reload. */
  idempotencyKey?: string;
}

const READ_PATIENCE_MS = 10_000;
const WRITE_PATIENCE_MS = 30_000;

export const pause = (ms: number) => new Promise(resolve => setTimeout(resolve, ms));

/** Dispatches "change" after a write, "unauthenticated" when a login has ended, and "forbidden" after a 403. */
export const apiEvents = new EventTarget();

/** The address of a route, for example for a link to a CSV file. */
export const apiUrl = <P extends Path<"get">>(path: P, params: Params<"get", P>) => fillUrl(path, params);

function fillUrl(path: string, params: unknown): string {
  const query = new URLSearchParams();
  for (const [name, value] of Object.entries(params ?? {}) as [string, unknown][]) {
    if (path.includes(`{${name}}`)) path = path.replace(`{${name}}`, encodeURIComponent(String(value)));
    else for (const one of [value].flat()) if (one !== undefined && one !== "") query.append(name, String(one));
  }
  return [path, query.toString()].filter(Boolean).join("?");
}

const offline = (reason: string) => new Refusal({ type: "", title: "", status: 0, reason, detail: reason });

/** While staff see the pages `of` their business as guests do, what is free and what it costs is asked without a login. */
export const preview: { of?: string } = {};
const PREVIEWED = /^\/v1\/(search|free|offers|quotes|reservations\/quote|providers\/\w+\/(tables|menu))\b/;

async function attempt(url: string, init: RequestInit, options: Options): Promise<Blob> {
  const headers = new Headers(init.headers);
  const key = options.guestKey ?? pageGuestKey();
  if (key) headers.set("Authorization", `Bearer ${key}`);
  const timeout = AbortSignal.timeout(options.timeoutMs ?? 15_000);
  const signal = options.signal ? AbortSignal.any([options.signal, timeout]) : timeout;
  const isAnonymous = isEmbedded || (preview.of !== undefined && PREVIEWED.test(url));
  const sentAt = Date.now();
  let response: Response, body: Blob;
  try {
    response = await fetch(url, { ...init, headers, signal, credentials: isAnonymous ? "omit" : "same-origin" });
    body = await response.blob();
  } catch {
    options.signal?.throwIfAborted();
    throw offline("OFFLINE");
  }
  if (response.ok) return body;
  // A proxy in front of the gateway answers with HTML.
  const problem = body.type.includes("json") ? (JSON.parse(await body.text()) as Problem) : undefined;
  if (response.status === 403 && !key && url !== "/v1/me") apiEvents.dispatchEvent(new Event("forbidden"));
  if (response.status === 401 && !key && hadPresentLogin(sentAt))
    apiEvents.dispatchEvent(new CustomEvent("unauthenticated", { detail: problem?.reason }));
  throw new Refusal(problem ?? { type: "", title: "", status: response.status, detail: response.statusText });
}

const isTransient = (error: unknown) =>
  error instanceof Refusal &&
  (error.problem.maybe_applied === true ||
    error.problem.reason === "STILL_RUNNING" ||
    [0, 502, 503, 504].includes(error.problem.status));

/** A refusal that comes before the idempotency key is looked up says nothing about an earlier attempt. */
const isBeforeLookup = (error: unknown) =>
  error instanceof Refusal &&
  (error.problem.status === 401 ||
    error.problem.retry_after_ms !== undefined ||
    isRefusal(error, "ADDRESS_RATE", "TOKEN_RATE"));

/** A node or a gateway that dies during a request costs a moment, not an error. */
async function persist(
  url: string,
  init: RequestInit,
  options: Options,
  patienceMs: number,
  onLost = () => {},
): Promise<Blob> {
  const until = Date.now() + patienceMs;
  for (let waitMs = 200; ; waitMs = Math.min(waitMs * 2, 2000)) {
    try {
      return await attempt(url, init, options);
    } catch (error) {
      if (!isTransient(error)) throw error;
      onLost();
      if (Date.now() > until) throw error;
    }
    await pause(waitMs);
  }
}

const parse = async (body: Blob): Promise<unknown> => (body.size > 0 ? JSON.parse(await body.text()) : {});

export const readFile = <P extends Path<"get">>(path: P, params: Params<"get", P>, options: Options = {}) =>
  persist(fillUrl(path, params), {}, options, READ_PATIENCE_MS);

export async function read<P extends Path<"get">>(path: P, params: Params<"get", P>, options: Options = {}) {
  return (await parse(await readFile(path, params, options))) as Result<"get", P>;
}

/** Every page of a list. For lists that can be long, show one page at a time with usePages instead. */
export async function readAll<P extends Path<"get">, Row>(
  path: P,
  params: Params<"get", P>,
  rowsOf: (page: Result<"get", P>) => Row[],
  options: Options = {},
): Promise<Row[]> {
  const rows: Row[] = [];
  let token: string | undefined;
  do {
    const page = await read(path, Object.assign({ page_size: 1000, page_token: token }, params), options);
    rows.push(...rowsOf(page));
    token = (page as { page_token?: string }).page_token;
  } while (token);
  return rows;
}

function requestInit(verb: Verb, body: unknown): { method: string; headers: Headers; body?: Blob | string } {
  const method = verb.toUpperCase();
  if (body === undefined) return { method, headers: new Headers() };
  const isFile = body instanceof Blob;
  const headers = new Headers({
    "Content-Type": isFile ? body.type || "application/octet-stream" : "application/json",
  });
  return { method, headers, body: isFile ? body : JSON.stringify(body) };
}

/** A POST that changes nothing, such as a quote or a preview. */
export async function ask<P extends Path<"post">>(
  path: P,
  params: Params<"post", P>,
  body?: Body<"post", P>,
  options: Options = {},
) {
  const answer = await persist(fillUrl(path, params), requestInit("post", body), options, READ_PATIENCE_MS);
  return (await parse(answer)) as Result<"post", P>;
}

/** The idempotency keys of writes whose outcome is unknown, so that pressing the button again cannot write twice. */
const undecided = new Map<string, string>();

// crypto.randomUUID is not available over plain HTTP.
const randomKey = () => crypto.getRandomValues(new Uint32Array(4)).join("-");

let cursors: string[] = [];

/** The `after` parameter for a list of one's own bookings, orders or businesses: it then includes recent writes. */
export const recentWrites = () => cursors;

/** Writes exactly once, and then refreshes everything that the page shows. */
export async function write<V extends Exclude<Verb, "get">, P extends Path<V>>(
  verb: V,
  path: P,
  params: Params<V, P>,
  body?: Body<V, P>,
  options: Options = {},
): Promise<Result<V, P>> {
  const url = fillUrl(path, params);
  const init = requestInit(verb, body);
  const isFile = init.body instanceof Blob;
  const request = `${verb} ${url} ${isFile ? randomKey() : String(init.body)}`;
  const key = options.idempotencyKey ?? undecided.get(request) ?? randomKey();
  init.headers.set("Idempotency-Key", key);
  const onLost = () => void undecided.set(request, key);
  try {
    const timeoutMs = options.timeoutMs ?? (isFile ? 180_000 : undefined);
    const result = await parse(await persist(url, init, { ...options, timeoutMs }, WRITE_PATIENCE_MS, onLost));
    undecided.delete(request);
    const { cursor } = result as { cursor?: string };
    if (cursor) cursors = [...cursors, cursor].slice(-16);
    return result as Result<V, P>;
  } catch (error) {
    if (isTransient(error) || (undecided.has(request) && isBeforeLookup(error))) throw offline("OUTCOME_UNKNOWN");
    undecided.delete(request);
    throw error;
  } finally {
    apiEvents.dispatchEvent(new Event("change")); // a refusal often means that the page was out of date
  }
}

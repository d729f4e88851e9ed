// A simulator of the part of Stripe's API that card payments need, written from Stripe's documentation and types.
import { once } from "node:events";
import { createServer } from "node:http";
import { Account } from "./account.mjs";
import { API_VERSION, now } from "./objects.mjs";
import { operations } from "./operations.mjs";
import { payment_page } from "./page.mjs";
import { StripeError, decode } from "./parameters.mjs";

/**
 * @typedef {import("node:http").IncomingMessage} Request
 * @typedef {import("node:http").ServerResponse} Response
 * @typedef {import("./account.mjs").Result} Result
 * @typedef {"drop" | "drop_answer" | "rate_limit" | "error" | "error_later" | "pending"} Fault
 * @typedef {{operation: string, path: string, id?: string, account_id?: string, key?: string, fault?: Fault,
 *   params?: unknown}} Call
 */

const BODY_BYTES_MAX = 65536;
const OBJECT_ID = /(?<=\/)(cs|pi)_\w+/;

const server_error = () => new StripeError (500, "An unknown error occurred", { type: "api_error" });

/** @type {(request: Request, name: string) => string | undefined} */
const header = (request, name) => request.headers[name]?.toString ();

/** @type {(run: () => Result) => Result} */
function attempt (run) {
  try {
    return run ();
  } catch (error) {
    if (!(error instanceof StripeError))
      throw error;
    return { status: error.status, body: error.body };
  }
}

export class Simulator {
  /** Set by `listen`. */
  url = "";
  own = new Account ();
  /** @type {Map<string, Account>} */
  connected = new Map ();
  /** Whether every well-formed account id counts as connected. */
  connects_all = false;
  /**
   * The effects of requests that were answered with 500 and that Stripe completes later. Call them to do so.
   * @type {(() => Result)[]}
   */
  deferred = [];

  /**
   * Called before an API request is executed. It may return a fault: "drop" (the request is lost), "drop_answer",
   * "rate_limit", "error" (a 500 without effect), "error_later" (a 500 whose effect is deferred), or "pending" (a refund
   * is not completed at once).
   * @type {(call: Call) => Promise<Fault | undefined>}
   */
  before = async _call => undefined;
  /**
   * Called before the answer is sent. The call then has `status` and `body`, and `params` if they were valid.
   * @type {(call: Call & Result) => Promise<unknown>}
   */
  after = async _call => undefined;

  /** @param {string} secret */
  constructor (secret) {
    this.secret = secret;
    this.server = createServer ((request, response) => this.serve (request, response).catch (error => {
      console.error (error);
      response.destroy ();
    }));
    this.server.keepAliveTimeout = 0; // a connection that it closes as a request arrives would be an unplanned fault
  }

  async listen (port = 0) {
    await once (this.server.listen (port, "127.0.0.1"), "listening");
    const address = /** @type {import("node:net").AddressInfo} */ (this.server.address ());
    this.url = `http://127.0.0.1:${address.port}`;
    return this;
  }

  close () {
    this.server.close ();
    this.server.closeAllConnections ();
  }

  /**
   * @param {string} id
   * @param {import("./account.mjs").State} [state]
   */
  connect (id, state) {
    const account = new Account (id, state);
    this.connected.set (id, account);
    return account;
  }

  /** @param {Request} request */
  account_of (request) {
    const id = header (request, "stripe-account"), version = header (request, "stripe-version");
    if (request.headers.authorization !== `Bearer ${this.secret}`)
      throw new StripeError (401, "Invalid API Key provided");
    if (version !== API_VERSION)
      throw new StripeError (400, `The simulator has only the API version ${API_VERSION}.`);
    if (id !== undefined && !this.connected.has (id) && !(this.connects_all && /^acct_\w+$/.test (id)))
      throw new StripeError (403, `The provided key does not have access to account '${id}'.`, { code: "account_invalid" });
    return id === undefined ? this.own : this.connected.get (id) ?? this.connect (id);
  }

  /**
   * A key keeps the first result of a request that began to execute, also a 500.
   * @param {Call} call
   * @param {Request} request
   * @param {string} form
   */
  execute (call, request, form) {
    const account = this.account_of (request), operation = operations[call.operation];
    if (!operation)
      throw new StripeError (404, `Unrecognized request URL (${call.operation}).`);
    if (call.fault === "rate_limit")
      throw new StripeError (429, "Too many requests hit the API too quickly.", { code: "rate_limit" });
    const prepared = operation.prepare (decode (form));
    call.params = prepared.params;
    account.sweep ();
    const asked = JSON.stringify ([call.path, call.params]), { keys } = account.state, slot = `key ${call.key}`;
    if (call.key && keys[slot] && keys[slot].asked !== asked)
      throw new StripeError (400, "Keys for idempotent requests can only be used with the same parameters.",
        { type: "idempotency_error" });
    const context = { account, id: call.id ?? "", path: call.path, origin: this.url, fault: call.fault };
    const run = () => ({ status: 200, body: structuredClone (prepared.run (context)) });
    const first = () => attempt (() => {
      if (call.fault === "error_later")
        this.deferred.push (() => attempt (run));
      if (call.fault === "error" || call.fault === "error_later")
        throw server_error ();
      return run ();
    });
    return call.key ? (keys[slot] ??= { asked, created: now (), result: first () }).result : first ();
  }

  /**
   * @param {Request} request
   * @param {URL} address
   * @param {string} body
   * @param {Response} response
   */
  async serve_api (request, { pathname, search }, body, response) {
    const posts = request.method === "POST";
    /** @type {Call} */
    const call = { operation: `${request.method} ${pathname.replace (OBJECT_ID, "ID")}`, path: pathname,
      id: OBJECT_ID.exec (pathname)?.[0], account_id: header (request, "stripe-account"),
      key: posts ? header (request, "idempotency-key") : undefined };
    call.fault = await this.before (call);
    if (call.fault === "drop")
      return void response.destroy ();
    const answered = Object.assign (call, attempt (() => this.execute (call, request, posts ? body : search)));
    await this.after (answered);
    if (call.fault === "drop_answer")
      return void response.destroy ();
    response.writeHead (answered.status, { "content-type": "application/json" })
      .end (JSON.stringify (answered.body, null, 2));
  }

  /**
   * @param {Request} request
   * @param {Response} response
   */
  async serve (request, response) {
    let body = "";
    for await (const chunk of request.setEncoding ("utf8"))
      if ((body += chunk).length > BODY_BYTES_MAX)
        return void response.destroy ();
    const address = new URL (request.url ?? "/", this.url);
    if (address.pathname.startsWith ("/v1/"))
      return this.serve_api (request, address, body, response);
    const id = /^\/pay\/(cs_\w+)$/.exec (address.pathname)?.[1] ?? "";
    const account = [this.own, ...this.connected.values ()].find (one => one.state.pages[id]);
    const { status, html, location } = payment_page (account, id, request.method === "POST" && new URLSearchParams (body));
    response.writeHead (status, { "content-type": "text/html; charset=utf-8", "cache-control": "no-store",
      ...location && { location } }).end (html);
  }
}

// The operations of Stripe's API that the simulator has. `types` names their parameters and result in npm's `stripe`.
import * as make from "./objects.mjs";
import { boolean, integer, invalid, list, metadata, one_of, shape, text, url } from "./parameters.mjs";

/**
 * @typedef {import("./account.mjs").Account} Account
 * @typedef {import("./parameters.mjs").Form} Form
 * @typedef {{account: Account, id: string, path: string, origin: string, fault?: string}} Context
 * @typedef {{params: unknown, run: (context: Context) => unknown}} Prepared a request whose parameters are valid
 * @typedef {{types: [string, string], prepare: (form: Form) => Prepared}} Operation
 * @typedef {{gt?: number, gte?: number, lt?: number, lte?: number}} Range
 * @typedef {{limit?: number, starting_after?: string, payment_intent?: string, types?: string[], created?: Range}} Filter
 */

/** @type {Record<string, keyof make.Kinds>} */
const EXPANDABLE = { payment_intent: "payment_intent", latest_charge: "charge", charge: "charge" };

const expand = list (text ());
const created = shape ({ gt: integer (), gte: integer (), lt: integer (), lte: integer () });
const paging = { limit: integer (1, 100), starting_after: text (), created };

const price_data = shape ({ currency: text (3), unit_amount: integer (),
  product_data: shape ({ name: text (), description: text () }, ["name"]) }, ["currency", "unit_amount", "product_data"]);

const new_session = shape ({
  adaptive_pricing: shape ({ enabled: boolean }, ["enabled"]),
  allowed_payment_method_types: list (one_of ("card")),
  cancel_url: url,
  client_reference_id: text (200),
  expires_at: integer (),
  line_items: list (shape ({ price_data, quantity: integer (1) }, ["price_data", "quantity"])),
  managed_payments: shape ({ enabled: boolean }, ["enabled"]),
  metadata,
  mode: one_of ("payment"),
  payment_intent_data: shape ({ capture_method: one_of ("automatic", "automatic_async", "manual"),
    description: text (1000), metadata }),
  success_url: url,
}, ["line_items", "mode", "success_url"]);

/** @type {(account: Account, object: make.StripeObject, paths?: string[]) => make.Base} */
function expanded (account, object, paths = []) {
  const copy = structuredClone (object);
  for (const path of paths) {
    /** @type {make.Base | null} */
    let parent = copy;
    for (const field of path.split (".")) {
      if (!Object.hasOwn (EXPANDABLE, field) || (parent && !(field in parent)))
        throw invalid ("expand", `This property cannot be expanded (${field}).`);
      if (!parent)
        continue;
      const id = parent[field];
      if (typeof id === "string")
        parent[field] = structuredClone (account.get (EXPANDABLE[field], id));
      parent = /** @type {make.Base | null} */ (parent[field]);
    }
  }
  return copy;
}

/** @type {(kind: keyof make.Kinds) => (request: Context & {params: {expand?: string[]}}) => unknown} */
const retrieve = kind => ({ account, id, params }) => expanded (account, account.get (kind, id), params.expand);

/** @type {(kind: keyof make.Kinds) => (request: Context & {params: Filter}) => unknown} */
const page = kind => ({ account, params, path }) => {
  const { limit = 10, starting_after, payment_intent, types, created: range = {} } = params;
  const { gt = -1, gte = 0, lt = Infinity, lte = Infinity } = range, all = account.all (kind);
  if (payment_intent)
    account.get ("payment_intent", payment_intent, "payment_intent");
  const from = starting_after ? all.indexOf (account.get (kind, starting_after, "starting_after")) + 1 : 0;
  const found = all.slice (from).filter (one => one.created > gt && one.created >= gte && one.created < lt &&
    one.created <= lte && (!payment_intent || one.payment_intent === payment_intent) &&
    (types?.some (type => type === one.type) ?? true));
  return { object: "list", data: found.slice (0, limit), has_more: found.length > limit, url: path };
};

/**
 * @template Params
 * @param {{types: [string, string], params: (form: Form) => Params, run: (request: Context & {params: Params}) => unknown}} definition
 * @returns {Operation}
 */
const operation = ({ types, params: parse, run }) => ({
  types,
  prepare (form) {
    const params = parse (form);
    return { params, run: context => run ({ ...context, params }) };
  },
});

/** @type {Record<string, Operation | undefined>} */
export const operations = {
  "GET /v1/account": operation ({ types: ["AccountRetrieveParams", "Account"], params: shape ({}),
    run: ({ account }) => make.account (account.id ?? "acct_platform") }),
  "POST /v1/checkout/sessions": operation ({ types: ["Checkout.SessionCreateParams", "Checkout.Session"], params: new_session,
    run: ({ account, params, origin }) => account.create_session (params, origin) }),
  "GET /v1/checkout/sessions": operation ({ types: ["Checkout.SessionListParams", "ApiList<Stripe.Checkout.Session>"],
    params: shape (paging), run: page ("checkout.session") }),
  "GET /v1/checkout/sessions/ID": operation ({ types: ["Checkout.SessionRetrieveParams", "Checkout.Session"],
    params: shape ({ expand }), run: retrieve ("checkout.session") }),
  "POST /v1/checkout/sessions/ID/expire": operation ({ types: ["Checkout.SessionExpireParams", "Checkout.Session"],
    params: shape ({}), run: ({ account, id }) => account.expire (id) }),
  "GET /v1/payment_intents": operation ({ types: ["PaymentIntentListParams", "ApiList<Stripe.PaymentIntent>"],
    params: shape (paging), run: page ("payment_intent") }),
  "GET /v1/payment_intents/ID": operation ({ types: ["PaymentIntentRetrieveParams", "PaymentIntent"],
    params: shape ({ expand }), run: retrieve ("payment_intent") }),
  "POST /v1/payment_intents/ID/capture": operation ({ types: ["PaymentIntentCaptureParams", "PaymentIntent"],
    params: shape ({ amount_to_capture: integer (1) }), run: ({ account, id, params }) => account.capture (id, params) }),
  "POST /v1/payment_intents/ID/cancel": operation ({ types: ["PaymentIntentCancelParams", "PaymentIntent"],
    params: shape ({ cancellation_reason: one_of ("abandoned", "duplicate", "fraudulent", "requested_by_customer") }),
    run: ({ account, id, params }) => account.cancel (id, params) }),
  "POST /v1/refunds": operation ({ types: ["RefundCreateParams", "Refund"],
    params: shape ({ payment_intent: text (), amount: integer (1), metadata }, ["payment_intent"]),
    run: ({ account, params, fault }) => account.refund (params, fault === "pending" ? "pending" : "succeeded") }),
  "GET /v1/refunds": operation ({ types: ["RefundListParams", "ApiList<Stripe.Refund>"],
    params: shape ({ ...paging, payment_intent: text () }), run: page ("refund") }),
  "GET /v1/disputes": operation ({ types: ["DisputeListParams", "ApiList<Stripe.Dispute>"],
    params: shape ({ ...paging, payment_intent: text () }), run: page ("dispute") }),
  "GET /v1/events": operation ({ types: ["EventListParams", "ApiList<Stripe.Event>"],
    params: shape ({ ...paging, types: list (text (), 20) }), run: page ("event") }),
};

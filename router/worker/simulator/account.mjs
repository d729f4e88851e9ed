// One Stripe account: its objects, and everything that the API, a cardholder or a bank can do to them.
import * as make from "./objects.mjs";
import { StripeError, invalid } from "./parameters.mjs";

/**
 * @typedef {{status: number, body: unknown}} Result
 * @typedef {object} State
 * @property {Record<string, make.StripeObject>} objects
 * @property {Record<string, {title: string, payment_intent_data: make.IntentData}>} pages by the id of their session
 * @property {Record<string, {asked: string, created: number, result: Result}>} keys the idempotency keys
 */
/** @typedef {{quantity: number, price_data: {currency: string, unit_amount: number, product_data: {name: string}}}} Line */

/** @type {Record<string, number | undefined>} */
const MINIMUM = { gbp: 30, usd: 50, eur: 50, chf: 50, jpy: 50 };
const MAXIMUM = 99999999;
/** @type {Record<string, number | undefined>} */
const UNIT = { isk: 100, ugx: 100, bhd: 10, jod: 10, kwd: 10, omr: 10, tnd: 10 };

/** The test cards of Stripe's documentation that the simulator knows. */
export const CARDS = {
  "4242424242424242": "succeeds",
  "4000000000000002": "is declined",
  "4000000000000259": "is disputed after the capture",
  "4000000000005126": "succeeds, but its refunds fail later",
};

/** @type {(amount: number, currency: string, param: string) => void} */
function check_unit (amount, currency, param) {
  if (amount % (UNIT[currency] ?? 1) !== 0)
    throw invalid (param, `Amounts in ${currency} must be evenly divisible by ${UNIT[currency]}.`);
}

export class Account {
  /**
   * @param {string} [id] undefined for the platform's own account
   * @param {State} [state] plain data, so that it can be saved
   */
  constructor (id, state = { objects: {}, pages: {}, keys: {} }) {
    this.id = id;
    this.state = state;
  }

  /**
   * @template {make.StripeObject} T
   * @param {T} object
   */
  add (object) {
    this.state.objects[object.id] = object;
    return object;
  }

  /**
   * The objects of a kind, the newest first.
   * @template {keyof make.Kinds} Kind
   * @param {Kind} kind
   */
  all (kind) {
    const found = Object.values (this.state.objects).filter (one => one.object === kind);
    return /** @type {make.Kinds[Kind][]} */ (found.reverse ());
  }

  /**
   * @template {keyof make.Kinds} Kind
   * @param {Kind} kind
   * @param {string | null} id
   * @param {string} [param] that has the id; without it, the id is in the path
   */
  get (kind, id, param) {
    const found = id === null ? undefined : this.state.objects[id];
    if (found?.object !== kind)
      throw new StripeError (param ? 400 : 404, `No such ${kind}: '${id}'`, { code: "resource_missing", param });
    return /** @type {make.Kinds[Kind]} */ (found);
  }

  /**
   * @template {make.StripeObject} T
   * @param {string} type
   * @param {T} object
   */
  publish (type, object) {
    this.add (make.event (type, object, this.id));
    return object;
  }

  /** What happens by itself as time passes. */
  sweep (now = make.now ()) {
    for (const session of this.all ("checkout.session"))
      if (session.status === "open" && session.expires_at <= now)
        this.expire (session.id);
    for (const intent of this.all ("payment_intent"))
      if (intent.status === "requires_capture" && (this.card_of (intent).capture_before ?? Infinity) <= now)
        this.end_intent (intent, "expired");
    for (const refund of this.all ("refund"))
      if (refund.status === "succeeded" && this.card_of (refund).last4 === "5126" && refund.created + 10 <= now)
        this.settle_refund (refund.id, "failed");
    for (const [key, { created }] of Object.entries (this.state.keys))
      if (created + 86400 <= now)
        delete this.state.keys[key];
  }

  /** @param {make.Intent | make.Refund} object */
  card_of (object) {
    const charge = object.object === "refund" ? object.charge : object.latest_charge;
    return this.get ("charge", charge).payment_method_details.card;
  }

  /**
   * @param {{line_items: Line[], success_url: string, expires_at?: number, payment_intent_data?: make.IntentData}} params
   * @param {string} origin of the payment page
   */
  create_session ({ line_items, payment_intent_data = {}, ...fields }, origin) {
    const { currency, product_data } = line_items[0].price_data;
    const amount = line_items.reduce ((sum, item) => sum + item.quantity * item.price_data.unit_amount, 0);
    const lasts = (fields.expires_at ?? make.now () + 86400) - make.now ();
    if (!/^[a-z]{3}$/.test (currency) || line_items.some (item => item.price_data.currency !== currency))
      throw invalid ("line_items[0][price_data][currency]", `Invalid currency: ${currency}`);
    if (amount < (MINIMUM[currency] ?? 1))
      throw invalid (undefined, "The Checkout Session's total amount is below the minimum.", "amount_too_small");
    if (amount > MAXIMUM)
      throw invalid (undefined, "The Checkout Session's total amount has more than eight digits.", "amount_too_large");
    if (lasts < 1800 || lasts > 86400)
      throw invalid ("expires_at", "The `expires_at` timestamp must be 30 minutes to 24 hours ahead.");
    check_unit (amount, currency, "line_items[0][price_data][unit_amount]");
    const session = this.add (make.session ({ ...fields, amount_subtotal: amount, amount_total: amount, currency }));
    session.url = `${origin}/pay/${session.id}`;
    this.state.pages[session.id] = { title: product_data.name, payment_intent_data };
    return session;
  }

  /** @param {string} id */
  expire (id) {
    const session = this.get ("checkout.session", id);
    if (session.status !== "open")
      throw invalid (undefined, `Only Checkout Sessions with a status of open can be expired, not ${session.status}.`);
    Object.assign (session, { status: "expired", url: null });
    if (session.payment_intent)
      this.end_intent (this.get ("payment_intent", session.payment_intent), "automatic");
    return this.publish ("checkout.session.expired", session);
  }

  /**
   * The customer submits the page of an open session. False: the card is declined, and the session stays open.
   * @param {make.Session} session
   * @param {string} number
   */
  pay (session, number) {
    const { amount_total: amount, currency } = session, { payment_intent_data } = this.state.pages[session.id];
    session.payment_intent ??= this.add (make.intent ({ amount, currency, ...payment_intent_data })).id;
    const intent = this.get ("payment_intent", session.payment_intent);
    const charge = this.add (make.charge (intent, number.slice (-4)));
    intent.latest_charge = charge.id;
    if (number.endsWith ("0002")) {
      Object.assign (charge, { status: "failed", paid: false, failure_code: "card_declined" });
      delete charge.payment_method_details.card.capture_before;
      intent.last_payment_error = { type: "card_error", code: "card_declined", message: "Your card was declined." };
      this.publish ("payment_intent.payment_failed", intent);
      return false;
    }
    Object.assign (intent, { status: "requires_capture", amount_capturable: amount, last_payment_error: null });
    Object.assign (session, { status: "complete", url: null });
    if (intent.capture_method === "manual") {
      this.publish ("payment_intent.amount_capturable_updated", intent);
    } else {
      this.capture (intent.id, {});
      session.payment_status = "paid";
    }
    this.publish ("checkout.session.completed", session);
    return true;
  }

  /**
   * @param {string} id
   * @param {string} verb
   */
  authorised (id, verb) {
    const intent = this.get ("payment_intent", id);
    if (intent.status !== "requires_capture")
      throw invalid (undefined, `This PaymentIntent could not be ${verb} because it has a status of ${intent.status}.`,
        "payment_intent_unexpected_state");
    return intent;
  }

  /**
   * @param {string} id
   * @param {{amount_to_capture?: number}} params
   */
  capture (id, { amount_to_capture }) {
    const intent = this.authorised (id, "captured"), amount = amount_to_capture ?? intent.amount_capturable;
    if (amount > intent.amount_capturable)
      throw invalid ("amount_to_capture", "The amount to capture is more than was authorized.", "amount_too_large");
    check_unit (amount, intent.currency, "amount_to_capture");
    Object.assign (intent, { status: "succeeded", amount_capturable: 0, amount_received: amount });
    Object.assign (this.get ("charge", intent.latest_charge), { captured: true, amount_captured: amount });
    this.publish ("payment_intent.succeeded", intent);
    if (this.card_of (intent).last4 === "0259")
      this.withdraw (this.inquire (id).id);
    return intent;
  }

  /**
   * The intent of a Checkout Session can be cancelled only while it is authorised.
   * @param {string} id
   * @param {{cancellation_reason?: string | null}} params
   */
  cancel (id, { cancellation_reason = null }) {
    return this.end_intent (this.authorised (id, "canceled"), cancellation_reason);
  }

  /**
   * @param {make.Intent} intent
   * @param {string | null} cancellation_reason
   */
  end_intent (intent, cancellation_reason) {
    Object.assign (intent, { status: "canceled", amount_capturable: 0, canceled_at: make.now (), cancellation_reason });
    return this.publish ("payment_intent.canceled", intent);
  }

  /**
   * Through the API or in the dashboard. `status` is "pending" when the account's balance is too low.
   * @param {{payment_intent: string, amount?: number, metadata?: make.Metadata}} params
   */
  refund ({ payment_intent, ...fields }, status = "succeeded") {
    const intent = this.get ("payment_intent", payment_intent, "payment_intent");
    if (intent.status !== "succeeded")
      throw invalid (undefined, "This PaymentIntent does not have a captured charge to refund.");
    const charge = this.get ("charge", intent.latest_charge), left = charge.amount_captured - charge.amount_refunded;
    const amount = fields.amount ?? left;
    if (this.all ("dispute").some (one => one.charge === charge.id && !one.is_charge_refundable))
      throw invalid (undefined, `Charge ${charge.id} has been charged back; cannot issue a refund.`, "charge_disputed");
    if (left === 0)
      throw invalid (undefined, `Charge ${charge.id} has already been refunded.`, "charge_already_refunded");
    if (amount > left)
      throw invalid ("amount", "Refund amount is greater than unrefunded amount on charge.");
    check_unit (amount, charge.currency, "amount");
    Object.assign (charge, { amount_refunded: charge.amount_refunded + amount, refunded: amount === left });
    return this.publish ("refund.created", this.add (make.refund (charge, { ...fields, amount, status })));
  }

  /**
   * A pending refund succeeds or fails. One that has succeeded can still fail.
   * @param {string} id
   * @param {"succeeded" | "failed"} status
   */
  settle_refund (id, status) {
    const refund = Object.assign (this.get ("refund", id), { status }), charge = this.get ("charge", refund.charge);
    if (status === "failed") {
      refund.failure_reason = "expired_or_canceled_card";
      Object.assign (charge, { amount_refunded: charge.amount_refunded - refund.amount, refunded: false });
      this.publish ("refund.failed", refund);
    }
    this.publish ("refund.updated", refund);
  }

  /**
   * The cardholder's bank asks about a payment. No money moves until `withdraw`.
   * @param {string} intent_id
   * @param {number} [amount]
   */
  inquire (intent_id, amount) {
    const charge = this.get ("charge", this.get ("payment_intent", intent_id).latest_charge);
    charge.disputed = true;
    return this.publish ("charge.dispute.created", this.add (make.dispute (charge, amount ?? charge.amount_captured)));
  }

  /** @param {string} id */
  withdraw (id) {
    const dispute = Object.assign (this.get ("dispute", id), { status: "needs_response", is_charge_refundable: false });
    dispute.balance_transactions.push (make.adjustment (dispute, -dispute.amount));
    return this.publish ("charge.dispute.funds_withdrawn", dispute);
  }

  /**
   * @param {string} id
   * @param {"won" | "lost"} status
   */
  close_dispute (id, status) {
    const dispute = Object.assign (this.get ("dispute", id), { status, is_charge_refundable: status === "won" });
    this.publish ("charge.dispute.closed", dispute);
    if (status === "won") {
      dispute.balance_transactions.push (make.adjustment (dispute, dispute.amount));
      this.publish ("charge.dispute.funds_reinstated", dispute);
    }
  }
}

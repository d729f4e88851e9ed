// Stripe's objects, with every field that its published types require.
import { randomBytes } from "node:crypto";

/**
 * The fields that the simulator itself reads. test/cluster/cards/types.mjs checks whole objects against Stripe's types.
 * @typedef {{id: string, created: number, [field: string]: unknown}} Base
 * @typedef {Record<string, string>} Metadata
 * @typedef {{amount_total: number, currency: string, success_url: string}} SessionFields
 * @typedef {Base & SessionFields & {object: "checkout.session", cancel_url: string | null, expires_at: number,
 *   payment_intent: string | null, payment_status: string, status: string, url: string | null}} Session
 * @typedef {{capture_method?: string, description?: string, metadata?: Metadata}} IntentData
 * @typedef {Base & {object: "payment_intent", amount: number, amount_capturable: number, capture_method: string,
 *   currency: string, latest_charge: string | null, metadata: Metadata, status: string}} Intent
 * @typedef {{capture_before?: number, last4: string, [field: string]: unknown}} Card
 * @typedef {Base & {object: "charge", amount_captured: number, amount_refunded: number, currency: string,
 *   payment_intent: string, payment_method_details: {type: "card", card: Card}}} Charge
 * @typedef {Base & {object: "refund", amount: number, charge: string, status: string}} Refund
 * @typedef {Base & {object: "dispute", amount: number, balance_transactions: Base[], charge: string, currency: string,
 *   is_charge_refundable: boolean}} Dispute
 * @typedef {Base & {object: "event", type: string}} Event
 * @typedef {{"checkout.session": Session, payment_intent: Intent, charge: Charge, refund: Refund, dispute: Dispute,
 *   event: Event}} Kinds
 * @typedef {Kinds[keyof Kinds]} StripeObject
 */

export const API_VERSION = "2026-12-16.endive";
const DAY_S = 86400;

export const now = () => Math.floor (Date.now () / 1000);
/** @param {string} prefix */
export const new_id = prefix => `${prefix}_${randomBytes (12).toString ("hex")}`;

/** @param {string} names */
const nulls = names => Object.fromEntries (names.trim ().split (/\s+/).map (name => [name, null]));
/** @type {<const Kind>(prefix: string, object: Kind) => {id: string, object: Kind, created: number}} */
const base = (prefix, object) => ({ id: new_id (prefix), object, created: now () });

/** @type {(fields: SessionFields & Record<string, unknown>) => Session} */
export const session = fields => ({
  ...base ("cs_test", "checkout.session"),
  ...nulls (`adaptive_pricing after_expiration allow_promotion_codes allowed_payment_method_types
    billing_address_collection client_reference_id client_secret collected_information consent
    consent_collection currency_conversion customer customer_account customer_creation customer_details customer_email
    discounts integration_identifier invoice invoice_creation locale managed_payments origin_context
    payment_link payment_method_collection payment_method_configuration_details payment_method_options permissions
    recovered_from saved_payment_method_options setup_intent shipping_address_collection shipping_cost submit_type
    subscription total_details ui_mode wallet_options`),
  automatic_tax: { enabled: false, ...nulls ("liability provider status") },
  cancel_url: null,
  custom_fields: [],
  custom_text: nulls ("after_submit shipping_address submit terms_of_service_acceptance"),
  expires_at: now () + DAY_S,
  livemode: false,
  metadata: {},
  payment_intent: null,
  payment_method_types: ["card"],
  payment_status: "unpaid",
  shipping_options: [],
  status: "open",
  url: null,
  ...fields,
});

/** @type {(fields: IntentData & {amount: number, currency: string}) => Intent} */
export const intent = fields => ({
  ...base ("pi", "payment_intent"),
  ...nulls (`allowed_payment_method_types application application_fee_amount automatic_payment_methods canceled_at
    cancellation_reason client_secret customer customer_account description excluded_payment_method_types
    last_payment_error managed_payments next_action on_behalf_of payment_method
    payment_method_configuration_details payment_method_options payment_record processing receipt_email review
    setup_future_usage shipping source statement_descriptor statement_descriptor_suffix transfer_group`),
  amount_capturable: 0,
  amount_received: 0,
  capture_method: "automatic_async",
  confirmation_method: "automatic",
  latest_charge: null,
  livemode: false,
  metadata: {},
  payment_method_types: ["card"],
  status: "requires_payment_method",
  ...fields,
});

/** @type {(intent: Intent, last4: string) => Charge} */
export const charge = ({ id, amount, currency, metadata }, last4) => ({
  ...base ("ch", "charge"),
  ...nulls (`application application_fee application_fee_amount balance_transaction calculated_statement_descriptor
    customer description failure_balance_transaction failure_code failure_message fraud_details on_behalf_of outcome
    payment_method receipt_email receipt_number receipt_url review shipping source source_transfer statement_descriptor
    statement_descriptor_suffix transfer_data transfer_group`),
  amount,
  amount_captured: 0,
  amount_refunded: 0,
  billing_details: nulls ("address email name phone tax_id"),
  captured: false,
  currency,
  disputed: false,
  livemode: false,
  metadata,
  paid: true,
  payment_intent: id,
  payment_method_details: {
    type: "card",
    card: {
      ...nulls (`authorization_code checks country electronic_commerce_indicator funding installments mandate network
        network_transaction_id regulated_status three_d_secure transaction_link_id wallet`),
      amount_authorized: amount,
      brand: "visa",
      capture_before: now () + 7 * DAY_S,
      exp_month: 12,
      exp_year: new Date ().getFullYear () + 3,
      last4,
    },
  },
  refunded: false,
  status: "succeeded",
});

/** @type {(charge: Charge, fields: {amount: number, status: string, metadata?: Metadata}) => Refund} */
export const refund = (charge, fields) => ({
  ...base ("re", "refund"),
  ...nulls (`application balance_transaction customer customer_account payment_method reason receipt_number
    source_transfer_reversal transfer_reversal`),
  charge: charge.id,
  currency: charge.currency,
  metadata: {},
  payment_intent: charge.payment_intent,
  ...fields,
});

/** @type {(charge: Charge, amount: number) => Dispute} */
export const dispute = (charge, amount) => ({
  ...base ("du", "dispute"),
  amount,
  balance_transactions: [],
  charge: charge.id,
  currency: charge.currency,
  enhanced_eligibility_types: [],
  evidence: {
    ...nulls (`access_activity_log appeal billing_address cancellation_policy cancellation_policy_disclosure
      cancellation_rebuttal customer_communication customer_email_address customer_name customer_purchase_ip
      customer_signature duplicate_charge_documentation duplicate_charge_explanation duplicate_charge_id
      product_description receipt refund_policy refund_policy_disclosure refund_refusal_explanation service_date
      service_documentation shipping_address shipping_carrier shipping_date shipping_documentation
      shipping_tracking_number uncategorized_file uncategorized_text`),
    enhanced_evidence: {},
  },
  evidence_details: { due_by: now () + 14 * DAY_S, enhanced_eligibility: {}, has_evidence: false, past_due: false,
    submission_count: 0, submission_method: "not_submitted" },
  intended_submission_method: null,
  is_charge_refundable: true,
  livemode: false,
  metadata: {},
  payment_intent: charge.payment_intent,
  reason: "fraudulent",
  status: "warning_needs_response",
});

/** @type {(dispute: Dispute, amount: number) => Base} */
export const adjustment = (dispute, amount) => ({
  ...base ("txn", "balance_transaction"),
  ...nulls ("description exchange_rate"),
  amount,
  available_on: now (),
  balance_type: "payments",
  currency: dispute.currency,
  fee: 0,
  fee_details: [],
  net: amount,
  reporting_category: amount < 0 ? "dispute" : "dispute_reversal",
  source: dispute.id,
  status: "available",
  type: "adjustment",
});

/** @type {(type: string, object: StripeObject, account: string | undefined) => Event} */
export const event = (type, object, account) => ({
  ...base ("evt", "event"),
  ...account && { account },
  api_version: API_VERSION,
  data: { object: structuredClone (object) },
  livemode: false,
  pending_webhooks: 0,
  request: null,
  type,
});

/** @param {string} id */
export const account = id => ({ id, object: "account", charges_enabled: true, details_submitted: true, email: null,
  payouts_enabled: true, type: "standard" });

// Stripe's form encoding and its errors. A shape lists the parameters that an operation knows; any other is refused.

/** @typedef {{[key: string]: string | Form}} Form */
/**
 * Checks a parameter and converts it, or throws a StripeError.
 * @template T
 * @typedef {(value: string | Form, name: string) => T} Parser
 */
/**
 * @template {Record<string, Parser<unknown>>} Known
 * @typedef {{[Key in keyof Known]: ReturnType<Known[Key]>}} Parsed
 */

export class StripeError extends Error {
  /**
   * @param {number} status
   * @param {string} message
   * @param {{type?: string, code?: string, param?: string}} [details]
   */
  constructor (status, message, details = {}) {
    super (message);
    this.status = status;
    this.body = { error: { type: "invalid_request_error", ...details, message } };
  }
}

/** @type {(param: string | undefined, message: string, code?: string) => StripeError} */
export const invalid = (param, message, code) => new StripeError (400, message, { param, code });

/** @type {() => Form} */
const new_form = () => Object.create (null);

/**
 * Turns `a[b][0]=c` into nested objects. Lists are objects with numbers as keys until `list` reads them.
 * @param {string} form
 */
export function decode (form) {
  const root = new_form ();
  for (const [name, value] of new URLSearchParams (form)) {
    const keys = name.split ("[").map (key => key.replace (/\]$/, ""));
    let parent = root;
    for (const [depth, written] of keys.entries ()) {
      const key = written || String (Object.keys (parent).length);
      if (depth === keys.length - 1) {
        parent[key] = value;
        break;
      }
      const child = parent[key] ??= new_form ();
      if (typeof child !== "object")
        throw invalid (name, `Invalid hash: ${name}`);
      parent = child;
    }
  }
  return root;
}

/** @type {(length?: number) => Parser<string>} */
export const text = (length = 5000) => (value, name) => {
  if (typeof value !== "string" || value === "" || value.length > length)
    throw invalid (name, `Invalid string: ${name} must have 1 to ${length} characters`);
  return value;
};

/** @type {(least?: number, most?: number) => Parser<number>} */
export const integer = (least = 0, most = Number.MAX_SAFE_INTEGER) => (value, name) => {
  if (typeof value !== "string" || !/^\d+$/.test (value) || Number (value) < least || Number (value) > most)
    throw invalid (name, `Invalid integer: ${name} must be from ${least} to ${most}`, "parameter_invalid_integer");
  return Number (value);
};

/** @type {(...allowed: string[]) => Parser<string>} */
export const one_of = (...allowed) => (value, name) => {
  if (typeof value !== "string" || !allowed.includes (value))
    throw invalid (name, `Invalid ${name}: must be one of ${allowed.join (", ")}`);
  return value;
};

/** @type {Parser<boolean>} */
export const boolean = (value, name) => one_of ("true", "false") (value, name) === "true";

/** @type {Parser<string>} */
export function url (value, name) {
  const address = text () (value, name);
  if (!/^https?:\/\/[!-~]+$/.test (address))
    throw invalid (name, "Not a valid URL", "url_invalid");
  return address;
}

/** @type {<T>(element: Parser<T>, most?: number) => Parser<T[]>} */
export const list = (element, most = 100) => (value, name) => {
  const entries = typeof value === "object" ? Object.entries (value) : [];
  if (entries.length === 0 || entries.length > most || entries.some (([key], i) => key !== String (i)))
    throw invalid (name, "Invalid array");
  return entries.map (([key, one]) => element (one, `${name}[${key}]`));
};

/**
 * @template {Record<string, Parser<unknown>>} Known
 * @template {keyof Known & string} [Required=never]
 * @param {Known} known
 * @param {Required[]} [required]
 */
export const shape = (known, required = []) => (/** @type {string | Form} */ value, name = "") => {
  const path = (/** @type {string} */ key) => name ? `${name}[${key}]` : key;
  if (typeof value !== "object")
    throw invalid (name, "Invalid object");
  for (const key of Object.keys (value).filter (key => !Object.hasOwn (known, key)))
    throw invalid (path (key), `Received unknown parameter: ${path (key)}`, "parameter_unknown");
  for (const key of required.filter (key => !(key in value)))
    throw invalid (path (key), `Missing required param: ${path (key)}.`, "parameter_missing");
  const parsed = Object.fromEntries (Object.entries (value).map (([key, one]) => [key, known[key] (one, path (key))]));
  return /** @type {Partial<Parsed<Known>> & Pick<Parsed<Known>, Required>} */ (parsed);
};

/** @type {Parser<Record<string, string>>} */
export function metadata (value, name) {
  const entries = typeof value === "object" ? Object.entries (value) : [];
  if (entries.length === 0 || entries.length > 50 || entries.some (([key]) => key.length > 40))
    throw invalid (name, "Invalid metadata");
  return Object.fromEntries (entries.map (([key, one]) => [key, text (500) (one, `${name}[${key}]`)]));
}

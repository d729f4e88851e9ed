// Stripe's form encoding and its errors. A shape lists the parameters that an operation knows; any other is refused.

export class StripeError extends Error {
  /** `details` may have `type`, `code` and `param`. */
  constructor (status, message, details = {}) {
    super (message);
    this.status = status;
    this.body = { error: { type: "invalid_request_error", ...details, message } };
  }
}

export const invalid = (param, message, code) => new StripeError (400, message, { param, code });

/** Turns `a[b][0]=c` into nested objects. Lists are objects with numbers as keys until `list` reads them. */
export function decode (form) {
  const root = Object.create (null);
  for (const [name, value] of new URLSearchParams (form)) {
    const keys = name.split ("[").map (key => key.replace (/\]$/, ""));
    let parent = root;
    for (const [depth, written] of keys.entries ()) {
      const key = written || String (Object.keys (parent).length);
      if (depth === keys.length - 1)
        parent[key] = value;
      else if (typeof (parent = parent[key] ??= Object.create (null)) !== "object")
        throw invalid (name, `Invalid hash: ${name}`);
    }
  }
  return root;
}

export const text = (length = 5000) => (value, name) => {
  if (typeof value !== "string" || value === "" || value.length > length)
    throw invalid (name, `Invalid string: ${name} must have 1 to ${length} characters`);
  return value;
};

export const integer = (least = 0, most = Number.MAX_SAFE_INTEGER) => (value, name) => {
  if (typeof value !== "string" || !/^\d+$/.test (value) || Number (value) < least || Number (value) > most)
    throw invalid (name, `Invalid integer: ${name} must be from ${least} to ${most}`, "parameter_invalid_integer");
  return Number (value);
};

export const one_of = (...allowed) => (value, name) => {
  if (!allowed.includes (value))
    throw invalid (name, `Invalid ${name}: must be one of ${allowed.join (", ")}`);
  return value;
};

export const boolean = (value, name) => one_of ("true", "false") (value, name) === "true";

export function url (value, name) {
  if (!/^https?:\/\/[!-~]+$/.test (text () (value, name)))
    throw invalid (name, "Not a valid URL", "url_invalid");
  return value;
}

export const list = (element, most = 100) => (value, name) => {
  const keys = typeof value === "object" ? Object.keys (value) : [];
  if (keys.length === 0 || keys.length > most || keys.some ((key, i) => key !== String (i)))
    throw invalid (name, "Invalid array");
  return keys.map (key => element (value[key], `${name}[${key}]`));
};

export const shape = (known, required = []) => (value, name = "") => {
  const path = key => name ? `${name}[${key}]` : key;
  if (typeof value !== "object")
    throw invalid (name, "Invalid object");
  for (const key of Object.keys (value).filter (key => !Object.hasOwn (known, key)))
    throw invalid (path (key), `Received unknown parameter: ${path (key)}`, "parameter_unknown");
  for (const key of required.filter (key => !(key in value)))
    throw invalid (path (key), `Missing required param: ${path (key)}.`, "parameter_missing");
  return Object.fromEntries (Object.entries (value).map (([key, one]) => [key, known[key] (one, path (key))]));
};

export function metadata (value, name) {
  const keys = typeof value === "object" ? Object.keys (value) : [];
  if (keys.length === 0 || keys.length > 50 || keys.some (key => key.length > 40))
    throw invalid (name, "Invalid metadata");
  return Object.fromEntries (keys.map (key => [key, text (500) (value[key], `${name}[${key}]`)]));
}

/** The desk books and orders for a caller as for a new customer without an account, so that it is not the desk's own. */
export const newCustomerId = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(16)), byte => byte.toString(16).padStart(2, "0")).join("");

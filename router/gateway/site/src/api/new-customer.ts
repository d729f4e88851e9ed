/** "caller" in ASCII. The server mails a link to a customer whose id begins with it. */
const CALLER = "63616c6c6572";

export const isCaller = (customer: string) => customer.startsWith(CALLER);

/** The desk books and orders for a caller as for a new customer without an account, so that it is not the desk's own. */
export const newCustomerId = () =>
  CALLER + Array.from(crypto.getRandomValues(new Uint8Array(10)), byte => byte.toString(16).padStart(2, "0")).join("");

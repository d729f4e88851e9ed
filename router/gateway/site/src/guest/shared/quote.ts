// Asks the server what items would cost, and how they can be reserved.
import { ask, isRefusal, type Options } from "@/api/client";
import type { Body, Schemas } from "@/api/types";
import type { Item } from "./items";

type Request = Body<"post", "/v1/reservations/quote">;
export type Quote = Schemas["ReserveQuoteReply"] & Pick<Request, "mode" | "pay_later">;

/** What the server would refuse is an answer too. Only a failure to get an answer is thrown. */
export type Answer<T> = { quote: T; refusal?: undefined } | { quote?: undefined; refusal: unknown };

export async function answerOf<T>(asking: Promise<T>): Promise<Answer<T>> {
  try {
    return { quote: await asking };
  } catch (error) {
    if (isRefusal(error) && error.problem.status >= 400 && error.problem.status < 500) return { refusal: error };
    throw error;
  }
}

/** Books at once if that is allowed, and otherwise asks for approval, or holds in order to pay first. */
export async function quoteItems(items: Item[], rest: Partial<Request> = {}, options?: Options): Promise<Quote> {
  const { mode = "book" } = rest;
  try {
    const pay_later = mode === "request" ? rest.pay_later : undefined;
    return {
      ...(await ask("/v1/reservations/quote", {}, { ...rest, mode, pay_later, items }, options)),
      mode,
      pay_later,
    };
  } catch (error) {
    if (mode === "book" && isRefusal(error, "NOT_PAID")) return quoteItems(items, { ...rest, mode: "hold" }, options);
    if (mode !== "request" && mode !== "waitlist" && isRefusal(error, "NEEDS_APPROVAL"))
      return quoteItems(items, { ...rest, mode: "request" }, options);
    throw error;
  }
}

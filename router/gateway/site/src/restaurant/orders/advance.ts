import { write } from "@/api/client";
import type { Body, Order, Params } from "@/api/types";

type Route = "/v1/orders/{id}/{event}";
export type OrderEvent = Params<"post", Route>["event"];

/**
 * With the version that was shown, so that nobody accepts dishes that they have not seen. A courier's claim needs
 * none: it is still wanted if the kitchen has just moved the order on.
 */
export const advance = (
  { id, version }: Pick<Order, "id" | "version">,
  event: OrderEvent,
  more: Body<"post", Route> = {},
) => write("post", "/v1/orders/{id}/{event}", { id, event }, event === "claim" ? more : { version, ...more });

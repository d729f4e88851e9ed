import { write } from "@/api/client";
import type { Body, Order, Params } from "@/api/types";

type Route = "/v1/orders/{id}/{event}";
export type OrderEvent = Params<"post", Route>["event"];

/** With the version that was shown, so that nobody accepts dishes that they have not seen. */
export const advance = ({ id, version }: Order, event: OrderEvent, more: Body<"post", Route> = {}) =>
  write("post", "/v1/orders/{id}/{event}", { id, event }, { version, ...more });

// What somebody has chosen so far. It holds no prices: those come from a quote.
import { useEffect } from "preact/hooks";
import { apiEvents, ask, isRefusal, pause, Refusal } from "@/api/client";
import { newGuestKey } from "@/api/guest-key";
import { useQuery, type Query } from "@/api/query";
import { useSession } from "@/api/session";
import type { Body, Order, Provider, Schemas } from "@/api/types";
import { useStored } from "@/lib/storage";

export type Handover = NonNullable<Order["handover"]>;
export type Quote = Schemas["OrderQuoteReply"];

export interface Line {
  offer: string;
  name: string;
  quantity: number;
  options?: string[];
  at?: string;
}

export interface Basket {
  lines: Line[];
  handover?: Handover;
  /** Absent: as soon as possible. */
  wanted_at?: string;
  /** A postcode that has been checked, with the fee that the check named. */
  postcode?: { code: string; fee_minor: number; minimum_minor?: number };
  tip_minor?: number;
  promotion_code?: string;
  address?: string;
  table?: string;
  note?: string;
  contact?: Schemas["Contact"];
}

export interface BasketState {
  basket: Basket;
  change: (changes: Partial<Basket>) => void;
  clear: () => void;
}

export function useBasket(name: string, initial: Basket = { lines: [] }): BasketState {
  const [basket, store] = useStored(name, initial);
  return { basket, change: changes => store({ ...basket, ...changes }), clear: () => store(initial) };
}

/** One dish with other options is another line. */
export const lineKey = (line: { offer: string; options?: string[] }) =>
  JSON.stringify([line.offer, ...[...(line.options ?? [])].sort()]);

/** Adds the line's quantity, which may be negative. */
export function addLine(lines: Line[], added: Line): Line[] {
  const present = lines.find(line => lineKey(line) === lineKey(added));
  if (!present) return [...lines, added];
  return lines
    .map(line => (line === present ? { ...line, quantity: line.quantity + added.quantity } : line))
    .filter(line => line.quantity > 0);
}

export const countOf = (lines: Line[]) => lines.reduce((sum, line) => sum + line.quantity, 0);

export const requestLines = (lines: Line[]): Schemas["OrderLine"][] =>
  lines.map(({ offer, quantity, options, at }) => ({ offer, quantity, options, at }));

export const needsPostcode = ({ menu, delivery }: Provider) =>
  Boolean(menu?.delivery_zones?.length || delivery?.areas.length);

/** The basket's handover if it is still offered, or else the first that is. */
export const handoverOf = (basket: Basket, offered: Handover[]): Handover =>
  offered.find(handover => handover === basket.handover) ?? offered[0] ?? "collection";

export type QuoteRequest = Body<"post", "/v1/quotes">;

export function quoteRequest(provider: Provider, basket: Basket, handover: Handover): QuoteRequest {
  const hasFee = handover === "delivery" && needsPostcode(provider);
  return {
    provider: provider.id,
    lines: requestLines(basket.lines),
    handover,
    wanted_at: basket.wanted_at,
    postcode: hasFee ? basket.postcode?.code : undefined,
    tip_minor: basket.tip_minor || undefined,
    promotion_code: basket.promotion_code,
  };
}

const LOOKUP_PATIENCE_MS = 10_000;

/** The first lookup of a postcode takes a moment. The answer still has `asked` if it took too long. */
export async function lookUpPostcode(provider: string, postcode: string, guestKey?: string) {
  for (const until = Date.now() + LOOKUP_PATIENCE_MS; ; await pause(400)) {
    const answer = await ask("/v1/providers/{provider}/addresses", { provider }, { postcode }, { guestKey });
    if (!answer.asked || Date.now() > until) return answer;
  }
}

async function readQuote(request: QuoteRequest, isLoggedIn: boolean): Promise<Quote | undefined> {
  if (request.lines.length === 0) return undefined;
  try {
    return await ask("/v1/quotes", {}, request);
  } catch (error) {
    if (!isRefusal(error, "NOT_LOOKED_UP") || !request.postcode) throw error;
    // The cluster has forgotten it since the check.
    await lookUpPostcode(request.provider, request.postcode, isLoggedIn ? undefined : newGuestKey());
    return ask("/v1/quotes", {}, request);
  }
}

export function useQuote(request: QuoteRequest): QuoteQuery {
  const { login } = useSession();
  const query = useQuery(() => readQuote(request, Boolean(login)), [request], {
    keepPrevious: true,
    refreshMs: 60_000,
  });
  // The quote may be the first to learn of a pause. The menu says how long it lasts.
  const isShut = query.data?.reason === "SHUT" || query.data?.reason === "KITCHEN_FULL";
  useEffect(() => {
    if (isShut) apiEvents.dispatchEvent(new Event("change"));
  }, [isShut]);
  return query;
}

export type QuoteQuery = Query<Quote | undefined>;

/** Such a reason is shown beside the code, where it can be removed. */
export const refusesCode = (quote: Quote | undefined) => Boolean(quote?.reason?.includes("PROMOTION"));

/** A reason code in an answer, as the error that `explain` puts into words. */
export const refusalOf = (reason: string) => new Refusal({ type: "", title: "", status: 409, reason, detail: "" });

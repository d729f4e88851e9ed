// A search as the address has it, and as the server takes it.
import type { Offer, Params } from "@/api/types";
import { minuteOf } from "../shared/item-fields";
import { wholeNumber, wishOf, wishQuery, type Wish } from "../shared/wish";
import { offerKinds } from "./kinds";

export interface Criteria extends Wish {
  kind: Offer["kind"];
  text: string;
  /** "18:30", or empty for whole days. */
  time: string;
  minutes: number;
}

export const usualTime = (kind: Offer["kind"]) => (["table", "sport", "slot"].includes(kind) ? "19:00" : "");

export function criteriaOf(query: Partial<Record<string, string>>): Criteria {
  const kind = offerKinds().find(([one]) => one === query.kind)?.[0] ?? "room";
  const isClock = /^([01]\d|2[0-3]):[0-5]\d$/.test(query.time ?? "");
  return {
    ...wishOf(query),
    kind,
    text: query.text ?? "",
    time: kind === "room" ? "" : isClock ? (query.time ?? "") : query.from && kind !== "table" ? "" : usualTime(kind),
    minutes: wholeNumber(query.minutes, 5, 1440) ?? 60,
  };
}

export const criteriaQuery = ({ kind, text, time, minutes, ...wish }: Criteria) => ({
  kind,
  text: text.trim(),
  ...wishQuery(wish),
  time,
  minutes: time && minutes,
});

export function searchParams(criteria: Criteria): Params<"get", "/v1/search"> {
  const { kind, text, from, to, adults, children, time, minutes } = criteria;
  if (kind === "room") return { kind, text, from, to, adults, children };
  return time ? { kind, text, from, from_minute: minuteOf(time), minutes } : { kind, text, from, to };
}

// What people hear when something is refused. The cluster's own words are for those who write programs.
import { date, hour, moment, sentence } from "./format.js";

/** " on Fri, 8 Jan 2027", where it is about a time. @param {string} [at] */
const when = at => !at || !/^\d{4}-/.test (at) ? "" : ` on ${at.length === 10 ? date (at) : hour (at)}`;

/** @type {Record<string, (problem: any) => string>} */
const plain = {
  SOLD_OUT: ({ at, available }) => (available > 0 ? `Only ${available} left` : "Sold out") + when (at),
  TOO_SHORT: ({ limit }) => `It is let for ${limit} in a row or more. Choose a longer time`,
  STAY_TOO_LONG: ({ limit }) => `It is let for at most ${limit} in a row. Choose a shorter time`,
  DAY_CLOSED: ({ at }) => `It is closed${when (at)}. Choose other dates`,
  NO_ARRIVAL: ({ at }) => `A stay cannot begin${when (at)}. Choose another day of arrival`,
  SHORT_NOTICE: () => "It is too late to book that time here. Choose a later one, or ask the house",
  TOO_FAR_AHEAD: ({ limit }) => `It can be booked at most ${limit} ${limit === 1 ? "day" : "days"} ahead. Choose an earlier time`,
  TOO_LONG: ({ limit }) => `You can keep this table for ${limit} minutes. Choose a shorter time`,
  TOO_SMALL: ({ limit }) => limit ? `There is room for ${limit}. Choose a larger one` : "There is nothing for a party of that size",
  UPGRADED: () => "The house has upgraded this stay. Ask the house to change its dates",
  CLOSED: () => "It is not for sale at the moment",
  PAST: () => "That time is past. Choose a later one",
  NOT_YET_ON_SALE: ({ limit }) => `Only the next ${limit} days can be booked. Choose an earlier date`,
  OUT_OF_RANGE: ({ at }) => `It is not on sale${when (at)}`,
  USER_LIMIT: ({ limit }) => limit ? `Nobody may have more than ${limit}. Cancel one first, or ask for less` : "You cannot have more of it",
  PRICE_CHANGED: () => "The price has just changed. Look at the new one, and press again if you agree",
  SHUT: ({ opens_at, offer }) => (offer ? "It is shut at that time" : "No orders are taken at this hour") + (opens_at ? `. The next time is ${moment (opens_at)}` : ""),
  BAD_OPTION: () => "Choose what the dish asks for",
  BAD_EMAIL: () => "Check the e-mail address. It should look like ann@example.com",
  NOT_PAID: () => "This has to be paid first. Pay it below, then confirm",
  NOTHING_DUE: () => "Nothing is to be paid here, or it is being paid just now",
  WINDOW: () => "It is too late to change this here. Ask the house",
  TOO_EARLY: () => "This booking begins later. Is it the right one?",
  CHECKED_IN: () => "The guest has checked in. The house can change the stay",
  COMPLETED: () => "The stay is over",
  NO_SHOW: () => "The guest did not come. The house can still check the guest in",
  WAITING_FULL: () => "The waiting list is full. Choose another time",
  HOLD_LIMIT: () => "You hold or wait for too much. Confirm or leave something first",
  GUEST_LIMIT: () => "You need an account to book this much. Log in or register, or ask for less",
  REQUESTED: () => "The house has not answered yet",
  ANSWERED: () => "This needs no answer of yours, or has it. Cancel it if you cannot keep it",
  NO_GUESTS: () => "For this you need an account. Log in first",
  NO_TOKEN: () => "Log in first",
  TOKEN_EXPIRED: () => "Log in again",
  TOKEN_REVOKED: () => "Log in again",
};

/** @param {import ("./api.js").Problem} problem */
export function wording (problem) {
  const text = plain[problem.reason ?? ""]?.(problem), dish = problem.offer_name;
  if (!dish) return sentence (text ?? problem.detail);
  // The cluster's own message names the dish, and for a sold-out choice the choice too.
  const own = !text || (problem.reason === "SOLD_OUT" && problem.available === undefined);
  return sentence (own ? problem.detail : `${dish}: ${text.charAt (0).toLowerCase ()}${text.slice (1)}`);
}

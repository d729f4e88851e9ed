// Errors in words for people. The server's own messages are in English, and some are meant for programmers.
import { Refusal } from "@/api/client";
import type { Problem } from "@/api/types";
import { formatDay } from "@/lib/dates";
import { isStaffPage, sentences, t } from "@/lib/i18n";
import { staffWording } from "./staff-refusals";

/** Input that the page itself refuses. Its message is shown as it is. */
export class InputError extends Error {}

// A time is left out, because the provider's zone is not known here.
const day = ({ at }: Problem) => (at?.length === 10 && at.includes("-") ? formatDay(at) : undefined);
const limit = (problem: Problem) => ({ limit: problem.limit ?? 0 });

function soldOut(problem: Problem): string {
  const date = day(problem);
  if (problem.field === "unit")
    return isStaffPage()
      ? t("The chosen room, table or court is not free then.")
      : t(
          "This is not possible with the room, table or court that is set for your booking. Try another time, or contact the business.",
        );
  if (problem.available) return t("Only {count} left.", { count: problem.available });
  return date ? t("Sold out on {date}.", { date }) : t("Sold out.");
}

const wordings: Partial<Record<string, (problem: Problem) => string | undefined>> = {
  OFFLINE: () => t("The server cannot be reached. Check your connection and try again."),
  OUTCOME_UNKNOWN: () =>
    t("There was no answer, so this may or may not have been done. Press again: it will not be done twice."),
  NO_TOKEN: () => t("Please log in."),
  TOKEN_EXPIRED: () => t("Please log in."),
  TOKEN_REVOKED: () => t("Please log in."),
  BAD_CREDENTIALS: () => t("The login or the password is wrong."),
  EMAIL_TAKEN: () => t("You already have an account with this address. Log in to that one."),
  AMBIGUOUS_LOGIN: () =>
    t("This is one person's login and another person's address. Ask for their login, or invite them by e-mail."),
  IDENTITY_TAKEN: () => t("It already logs in to another account."),
  OIDC_STATE: () => t("This login has expired or was already used."),
  OIDC_CODE: () => t("This login has expired or was already used."),
  OIDC_TOKEN: ({ detail }) => t("The provider's answer was refused ({detail}).", { detail: detail.split(";")[0] }),
  OIDC_UNAVAILABLE: ({ detail }) =>
    t("This way of logging in is not available ({detail}). Try again later, or use your password.", {
      detail: detail.split(";")[0],
    }),
  LOGIN_TAKEN: () => t("This login is taken. Choose another one."),
  BAD_LOGIN: () => t("A login has 3 to 64 visible characters."),
  BAD_PASSWORD: () => t("This password is too short or too easy to guess. Use several unrelated words."),
  OTP_REQUIRED: () => t("Enter the code from your authenticator app."),
  BAD_OTP: () => t("The code is wrong or was already used. Enter the next one."),
  OTP_BLOCKED: problem => t("Too many wrong codes. Wait {limit} min, or use a recovery code.", limit(problem)),
  FACTOR_REQUIRED: () => t("Turn on two-step login for your own account first."),
  MAIL_ON_ITS_WAY: () => t("Too many attempts. Wait a moment and try again."),
  NO_INVITATION: () => t("This link has expired or was already used. Ask for a new one."),
  WALLET_NOT_EMPTY: () => t("Your wallet still has money. Spend it, or ask the administrator of this site."),
  NOT_ENDED: () =>
    t(
      "These details can be erased once the booking or order has ended or is cancelled. While an amount is due, only the business can erase them.",
    ),
  TERMS_CHANGED: () => t("The terms have just changed. Read and accept the new ones."),
  LOCKED: () => t("This account is locked. Ask the administrator of this site."),
  TOO_MANY_ATTEMPTS: () => t("Too many attempts. Wait a moment and try again."),
  STALE_VERSION: () => t("Somebody else has just changed this. Check it and try again."),
  SOLD_OUT: soldOut,
  RESOURCE_CLASH: ({ at = "" }) =>
    /^\d*$/.test(at) // an offer that was not created has no dates
      ? t("A booking or another class needs that space at one of these times.")
      : t("Two bookings or sessions would overlap on {date}. Move or cancel one first.", {
          date: formatDay(at.slice(0, 10)),
        }),
  TOO_SHORT: problem => t("The minimum length of a booking is {limit}. Choose a longer one.", limit(problem)),
  STAY_TOO_LONG: problem => t("The maximum length of a booking is {limit}. Choose a shorter one.", limit(problem)),
  DAY_CLOSED: problem =>
    day(problem) ? t("It is closed on one of these days. Choose other dates.") : t("It is closed at that time."),
  NO_ARRIVAL: () => t("A stay cannot begin on that day. Choose another day of arrival."),
  SHORT_NOTICE: () => t("It is too late to book that online. Choose a later time, or contact the business."),
  TOO_FAR_AHEAD: problem => t("You can book at most {limit} days ahead.", limit(problem)),
  NOT_YET_ON_SALE: problem => t("You can book at most {limit} days ahead.", limit(problem)),
  OUT_OF_RANGE: () => t("It is not on sale for these dates."),
  CLOSED: () => t("It is not on sale at the moment."),
  PAST: () => t("That time has passed. Choose a later one."),
  TOO_SMALL: () => t("It is too small for your party."),
  SHUT: () => t("It is closed at that time."),
  TOO_SOON: () => t("The kitchen needs more time. Choose a later time."),
  KITCHEN_FULL: () => t("The kitchen is fully booked for that time. Choose another one."),
  NOT_OFFERED: () => t("The restaurant does not offer that at the moment."),
  BAD_POSTCODE: () => t("There is no such postcode. Check its spelling."),
  TOO_FAR: () => t("The restaurant does not deliver that far. You can collect your order instead."),
  UNVERIFIED: () => t("The postcode cannot be checked at the moment. Try again later, or collect your order."),
  PRICE_CHANGED: () => t("The price has just changed. Check the new one, and press again if you agree."),
  WINDOW: () => t("It is too late to cancel or change this online. Please contact the business."),
  NOT_PAID: () => t("This must be paid for first."),
  NOTHING_DUE: () => t("Nothing is due."),
  USER_LIMIT: problem =>
    problem.limit
      ? t("The limit for one customer is {limit}. Cancel another booking, or contact the business.", limit(problem))
      : t("You have reached the limit for one customer. Please contact the business."),
  NOT_IN_GROUP: () => t("This is for members only. It needs an account whose membership covers that day."),
  NO_SESSION: () => t("There is no session at that time."),
  HOLD_LIMIT: () => t("You are holding too much at once. Confirm or give up another booking first."),
  TOO_MANY: problem =>
    problem.field === "items.quantity"
      ? t(
          "There are not that many, even when nothing is booked, so the waiting list cannot help. Choose fewer, or choose something else.",
        )
      : undefined,
  WAITING_FULL: () => t("The waiting list is full."),
  CURRENCY_MIXED: () => t("These are sold in different currencies. Book them separately."),
  SEVERAL_PROVIDERS: () => t("These cannot be booked together. Book them separately."),
  BAD_GUESTS: () => t("Check the number of guests."),
  BAD_TELEPHONE: () => t("Check the telephone number. It may have digits, spaces and + - ( ) . /"),
  NO_RATE_PLAN: () => t("This rate or extra is no longer on sale. Remove it and choose again."),
  NO_EXTRA: () => t("This rate or extra is no longer on sale. Remove it and choose again."),
  NO_PROMOTION: () => t("This promotion code is not valid."),
  PROMOTION_USED_UP: () => t("This promotion code is not valid."),
  PROMOTION_NOT_APPLICABLE: () => t("This promotion code does not apply to this booking."),
  NOBODY_THERE: () => t("Everybody else has left this conversation, or its booking has ended."),
  BAD_EMAIL: () => t("Check the e-mail address. It should look like ann@example.com."),
  NO_GUESTS: () => t("You need an account for this. Please log in or register."),
  GUEST_LIMIT: () => t("You need an account for this. Please log in or register."),
};

/** A message of the server begins in lower case, and has no full stop. */
export const asSentence = (text: string) =>
  text.charAt(0).toUpperCase() + text.slice(1) + (/[.?!]$/.test(text) ? "" : ".");

export function explain(error: unknown): string {
  if (error instanceof InputError) return error.message;
  if (!(error instanceof Refusal)) {
    reportError(error);
    return t("Something went wrong. Reload the page and try again.");
  }
  const { problem } = error;
  const text = wordings[problem.reason ?? ""]?.(problem) ?? staffWording(problem.reason);
  const sentence = text ?? asSentence(problem.detail);
  const { offer_name, bookings } = problem;
  return sentences(
    offer_name && (text || isStaffPage()) ? `${offer_name}: ${sentence}` : sentence,
    bookings && !sentence.includes(bookings) && t("Bookings in the way: {bookings}", { bookings }),
  );
}

/** Why a time in a grid or a series cannot be booked. Unlike a refusal, an obstacle names no limit. */
export function explainObstacle({ reason, message }: { reason: string; message?: string }): string {
  if (reason === "TOO_FAR_AHEAD" || reason === "NOT_YET_ON_SALE") return t("This day cannot be booked yet.");
  if (reason === "TOO_SHORT" || reason === "STAY_TOO_LONG") return t("Choose another duration.");
  const detail = message ?? t("This cannot be booked online. Please contact the business.");
  return explain(new Refusal({ type: "", title: "", status: 409, reason, detail }));
}

/** For the desk: why a customer could not book this themselves. */
export function explainOverrides(reasons: string[]): string {
  const texts: Partial<Record<string, string>> = {
    DAY_CLOSED: t("It is closed at that time."),
    SHUT: t("It is closed at that time."),
    NO_SESSION: t("There is no session at that time."),
    NOT_IN_GROUP: t("This is for members, and the guest is not a member on that day."),
    USER_LIMIT: t("The guest has reached their limit of bookings."),
    TOO_FAR_AHEAD: t("Guests cannot book so far ahead."),
    SHORT_NOTICE: t("Guests cannot book at such short notice."),
  };
  return [...new Set(reasons.map(reason => texts[reason] ?? t("Guests cannot book this arrival or length.")))].join(
    " ",
  );
}

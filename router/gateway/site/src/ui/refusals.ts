// Errors in words for people. The server's own messages are in English, and some are meant for programmers.
// tools/refusals.ts checks that the tables here and in staff-refusals.ts have every code that a page can meet.
import { Refusal } from "@/api/client";
import type { Problem } from "@/api/types";
import { formatDay } from "@/lib/dates";
import { isEnglishPage, isStaffPage, sentences, t } from "@/lib/i18n";
import { money } from "@/lib/money";

/** Input that the page itself refuses. Its message is shown as it is. */
export class InputError extends Error {}

export type Wordings = Partial<Record<string, (problem: Problem) => string | undefined>>;

let staffWordings: Wordings = {};

export async function loadStaffWordings() {
  if (isStaffPage()) ({ staffWordings } = await import("./staff-refusals"));
}

/** The business whose staff pages are open. A refusal names instants, which are shown in its zone. */
export const refusingBusiness: { zone?: string } = {};

/** For staff pages: the day of the night or time that was refused. */
export const dateOf = ({ at }: Problem) => (at?.includes("-") ? formatDay(at, refusingBusiness.zone) : undefined);

// A time is left out, because a guest's page may show several businesses, whose zones are not known here.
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

const busy = () => t("The server is busy at the moment. Try again in a minute.");
const outOfOrder = () =>
  t("The server has a fault. Try again later, and tell the administrator of this site if it lasts.");
const malformed = () =>
  t("The page sent something that the server does not understand. Reload the page and try again.");
const outdatedList = () => t("This list is out of date. Reload the page.");
const tooOften = () => t("Too many attempts. Wait a moment and try again.");
const logIn = () => t("Please log in.");
const perhapsDone = () => t("This may have been done already. Reload the page and check before you try again.");
const afterUpgrade = () => t("This is possible once the site’s update is finished. Try again later.");
const tooMuchToShow = () => t("That is too much to show at once. Choose a shorter period.");
const gone = () => t("This does not exist, or was deleted. Check the link, or reload the page.");
const noBusiness = () => t("This business was not found. Check the link, or search for it.");
const noOffer = () => t("This is not on sale. Choose something else.");
const noBooking = () =>
  t("This booking or order was not found. Open the link in its e-mail, or log in to the account that made it.");
const noUser = () => t("Nobody has this login or address. Check its spelling.");
const billChanged = () => t("The bill has changed. Reload the page and check it.");
const notYours = () => t("Your account may not do this. Log in to the right account, or contact the business.");
const needsAdministrator = () => t("Your account lacks the permission for this. Ask the administrator of this site.");
const badSettings = () => t("The business’s settings do not allow this change. Open them and check them.");
const bookSeparately = () => t("These cannot be booked together. Book them separately.");
const contended = () => t("Another booking is being made at this moment. Try again in a few seconds.");
const onlyBusiness = () => t("Only the business can make this change. Please contact it.");
const conversationFull = () => t("This conversation is full. Start a new one.");
const onlyRestaurant = () => t("Only the restaurant can do this now. Please contact it.");

const wordings: Wordings = {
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
  OIDC_TOKEN: () => t("The provider’s answer was refused. Try again, or use your password."),
  OIDC_UNAVAILABLE: () => t("This way of logging in is not available. Try again later, or use your password."),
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
  RESOURCE_CLASH: problem =>
    dateOf(problem) // an offer that was not created has no dates
      ? t("Two bookings or sessions would overlap on {date}. Move or cancel one first.", { date: dateOf(problem) })
      : t("A booking or another class needs that space at one of these times."),
  TOO_SHORT: problem => t("The minimum length of a booking is {limit}. Choose a longer one.", limit(problem)),
  STAY_TOO_LONG: problem => t("The maximum length of a booking is {limit}. Choose a shorter one.", limit(problem)),
  DAY_CLOSED: problem =>
    day(problem) ? t("It is closed on one of these days. Choose other dates.") : t("It is closed at that time."),
  NO_ARRIVAL: () => t("A stay cannot begin on that day. Choose another day of arrival."),
  SHORT_NOTICE: () => t("It is too late to book that online. Choose a later time, or contact the business."),
  TOO_FAR_AHEAD: problem =>
    problem.limit === undefined
      ? t("Orders are not taken that far ahead. Choose an earlier day.")
      : t("You can book at most {limit} days ahead.", limit(problem)),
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
  NOT_PAID: ({ due_minor, currency }) =>
    sentences(
      t("This must be paid for first."),
      due_minor && currency && t("{amount} is missing.", { amount: money(due_minor, currency) }),
    ),
  NOTHING_DUE: () => t("Nothing is due."),
  USER_LIMIT: problem =>
    problem.limit
      ? t("The limit for one customer is {limit}. Cancel another booking, or contact the business.", limit(problem))
      : t("You have reached the limit for one customer. Please contact the business."),
  NOT_IN_GROUP: () => t("This is for members only. It needs an account whose membership covers that day."),
  NO_SESSION: () => t("There is no session at that time."),
  HOLD_LIMIT: () => t("You are holding too much at once. Confirm or give up another booking first."),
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
  NODE_BUSY: busy,
  SHARD_BUSY: busy,
  TOO_MANY_CLIENTS: busy,
  NO_LEADER: busy,
  NOT_LEADER: busy,
  LEADER_BUSY: busy,
  DRAINING: busy,
  LINK_LOST: busy,
  LEADER_LOST: busy,
  DEADLINE: busy,
  NO_MEMORY: busy,
  STILL_RUNNING: busy,
  NO_NODE: busy,
  NO_ANSWER: busy,
  OUTSTANDING: busy,
  PASSWORD_QUEUE_FULL: busy,
  KEYS_FULL: busy,
  TOO_MANY_TASKS: busy,
  TOO_MANY_READERS: busy,
  PART_FAILED: busy,
  DISK_FULL: outOfOrder,
  SHARD_CLOSED: outOfOrder,
  SHARD_STALLED: outOfOrder,
  SERVICE_FAILED: outOfOrder,
  DAMAGED: outOfOrder,
  NOT_PREPARED: outOfOrder,
  BAD_REPLY: outOfOrder,
  BAD_PART: outOfOrder,
  OTHER_HOST: outOfOrder,
  ID_SHARED: outOfOrder,
  BAD_FRAMES: malformed,
  BAD_HEADER: malformed,
  BAD_PROTOCOL: malformed,
  REQUEST_ID_NEEDED: malformed,
  REQUEST_FROM_FUTURE: malformed,
  WRONG_SHARD: malformed,
  FENCED: malformed,
  BAD_JSON: malformed,
  BAD_IDEMPOTENCY_KEY: malformed,
  NO_ROUTE: malformed,
  NO_PAGE: malformed,
  METHOD_NOT_ALLOWED: malformed,
  BAD_IF_MATCH: malformed,
  NOT_JSON: malformed,
  WRONG_PLACEMENT: malformed,
  BAD_METADATA: malformed,
  NOT_REMOVABLE: malformed,
  GROUP_FIXED: malformed,
  INVALID_PAGE_TOKEN: outdatedList,
  BAD_CURSOR: outdatedList,
  OTHER_CLUSTER: outdatedList,
  OTHER_SHARD: outdatedList,
  CURSOR_AHEAD: outdatedList,
  COMPACTED: outdatedList,
  RATE_LIMIT: tooOften,
  ADDRESS_RATE: tooOften,
  TOKEN_RATE: tooOften,
  BAD_TOKEN: logIn,
  BAD_AUTHORIZATION: logIn,
  BAD_COOKIE: logIn,
  SESSION_ENDED: logIn,
  BAD_REFRESH_TOKEN: logIn,
  REFRESH_REUSED: logIn,
  KEY_REUSED: perhapsDone,
  REQUEST_TOO_OLD: perhapsDone,
  EXISTS: perhapsDone,
  NO_SUCH_METHOD: afterUpgrade,
  UPGRADE_PENDING: afterUpgrade,
  TOO_MUCH_WORK: tooMuchToShow,
  PAGE_TOO_LARGE: tooMuchToShow,
  NOT_FOUND: gone,
  BAD_ID: gone,
  NO_PHOTO: gone,
  NO_PROVIDER: noBusiness,
  NO_SHORT_NAME: noBusiness,
  NO_OFFER: noOffer,
  NOT_FOR_SALE: noOffer,
  NO_RESERVATION: noBooking,
  NO_BOOKING: noBooking,
  NO_ORDER: noBooking,
  NO_SERIES: noBooking,
  NO_USER: noUser,
  BAD_PERSON: noUser,
  NO_PAYMENT: billChanged,
  NO_INVOICE: billChanged,
  NO_PAYER: billChanged,
  NOT_YOURS: notYours,
  NOT_FOR_OTHERS: notYours,
  ADMIN_ONLY: needsAdministrator,
  NOT_ALLOWED: needsAdministrator,
  OPERATORS_ONLY: needsAdministrator,
  NOT_STAFF: needsAdministrator,
  NO_ROLE: needsAdministrator,
  INCOMPLETE: badSettings,
  BAD_ORIGIN: badSettings,
  BAD_ZONE: badSettings,
  ZONE_SHIFTS_BOOKINGS: badSettings,
  CROSS_SHARD: bookSeparately,
  TOO_MANY_SHARDS: bookSeparately,
  TOO_MANY_PRICES: bookSeparately,
  IN_DOUBT: contended,
  GIVE_WAY: contended,
  UPGRADED: onlyBusiness,
  RATE_PLAN_FIXED: onlyBusiness,
  CONVERSATION_FULL: conversationFull,
  TOO_MANY_PEOPLE: conversationFull,
  WRONG_ROLE: onlyRestaurant,
  NOT_CLAIMED: onlyRestaurant,
  CLAIMED: onlyRestaurant,
  OTHER_SITE: () => t("This does not work from another web site. Open this site directly."),
  BAD_REQUEST: problem => {
    if (problem.field === "contact") return t("Enter a name, and an e-mail address or a telephone number.");
    return t("An entry is missing, too long or out of range. Check the form and try again.");
  },
  TOO_LARGE: () => t("The text or file is too large. Send a smaller one."),
  TOO_MANY_CHANGES: problem => {
    if (problem.status === 429) return t("This order cannot be changed again. Please contact the restaurant.");
    return t("That is too much at once, so nothing was changed. Do it in smaller steps.");
  },
  TOO_MANY: problem => {
    if (problem.field === "items.quantity")
      return t(
        "There are not that many, even when nothing is booked, so the waiting list cannot help. Choose fewer, or choose something else.",
      );
    if (problem.field === "party") return t("This table has too many orders. Add the dishes to one of them.");
    if (problem.field === "last_day") return t("That covers too many dates. Choose an earlier last day.");
    return t("That is too much at once. Choose a shorter period or fewer items.");
  },
  NO_DATES: () => t("This booking has no date to add to a calendar."),
  CREDENTIALS_CHANGED: () => t("The password has just been changed. Log in with the new one."),
  BAD_CODE: () => t("This link has expired or was already used. Ask for a new one."),
  BAD_LANGUAGE: () => t("This language is not known. Choose one from the list."),
  BAD_RANGE: () => t("A date, time or amount is not valid. Check that the end is after the beginning."),
  BAD_FILTER: () => t("These filters cannot be combined. Remove one of them."),
  TOO_MANY_MEMBERS: () => t("The business has reached its limit of staff or members. One must be removed first."),
  WRONG_STATE: () =>
    t("This is no longer possible, because the status has changed. Reload the page, or contact the business."),
  UNDER_WAY: () => t("The payment is being processed. Try again shortly."),
  BAD_WAY: () => t("This payment method cannot be used here. Choose another one."),
  TOTAL_TOO_LARGE: () => t("The amount is too large. Check it, or book less at once."),
  WRONG_PROVIDER: () => t("This belongs to another business. Order or pay for it there."),
  TOO_MANY_PAYMENTS: () => t("This booking has had too many payments. Please pay the business directly."),
  BAD_URL: () => t("The card page cannot return to this address. Open the booking from its link, and try again."),
  NOT_A_PART: () => t("This is not what was held. Start the booking again."),
  PART_OF_ANOTHER: () => t("This is a part of a joint booking. Open the whole booking to change it."),
  CHANGE_REQUEST: () => t("This is a request for other dates. Open the original booking to move it."),
  ALREADY_CONFIRMED: () => t("This booking is already confirmed."),
  NOT_CONFIRMED: () => t("This booking is only held. Confirm it first."),
  REQUESTED: () => t("This request has not been answered yet. It must be approved first."),
  WAITING: () => t("This is still on the waiting list. A place must become free first."),
  RELEASED: () => t("This booking was given up. Make a new one."),
  EXPIRED: () => t("The time for which this was held has run out. Make a new booking."),
  CANCELLED: () => t("This is already cancelled."),
  DECLINED: () => t("This request was declined. Make a new one."),
  LEFT: () => t("This is no longer on the waiting list. Join it again."),
  CHECKED_IN: () => t("You have already checked in. Ask the staff to change this."),
  COMPLETED: () => t("This has already ended, so it cannot be changed."),
  NO_SHOW: () => t("This booking is marked as missed. Please contact the business."),
  NEEDS_APPROVAL: () => t("The business must approve this. Reload the page and send a request."),
  TOO_LONG: problem => {
    if (problem.limit)
      return t(
        "A party of this size can keep a table for at most {limit} minutes. Choose a shorter time.",
        limit(problem),
      );
    return t("Choose another duration.");
  },
  UNIT_OCCUPIED: () => t("Another guest has your room then. Please ask the staff."),
  TOO_MANY_UNITS: () => t("That is too many rooms, tables or courts at once. Choose fewer."),
  PROMOTION_FIXED: () => t("A promotion code cannot be added to this booking any more. Leave it out."),
  NO_CONVERSATION: () => t("This conversation was not found, or you have left it. Start a new one."),
  TOO_MANY_CONVERSATIONS: () => t("There are too many conversations. Write in an existing one, or leave one."),
  NO_PERSON: () => t("This person is not in the conversation any more."),
  BAD_OPTION: () => t("Its options have changed. Remove it from the basket and choose it again."),
  MENU_TOO_LARGE: () => t("The menu is too large to show. Please contact the restaurant."),
  BAD_HANDOVER: () =>
    t("A delivery needs an address and a postcode, and eating in needs a table. Add what is missing."),
  WRONG_DAY: () => t("A dish was chosen for another day. Remove it and choose it again."),
  BOOKING_ONLY: () => t("This must be booked, not ordered. Remove it from the basket."),
  ORDER_ONLY: () => t("This cannot be booked. Order it from the menu."),
  NOT_DELIVERED: () => t("The restaurant does not deliver. You can collect your order instead."),
  NOT_LOOKED_UP: () => t("The postcode has not been checked yet. Enter it again."),
  BELOW_MINIMUM: () => t("The order is below the minimum for delivery. Add something, or collect it."),
  DEARER: () => t("Only the guest can make an order dearer. Take a second order for the rest."),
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
  const { reason = "", status, detail, offer_name, bookings } = problem;
  const known = (isStaffPage() ? staffWordings[reason]?.(problem) : undefined) ?? wordings[reason]?.(problem);
  // Operators also get the server's message, which names settings and nodes.
  const sentence =
    isEnglishPage() && status !== 0 && detail
      ? sentences(known, asSentence(detail))
      : (known ?? t("Something went wrong ({code}). Reload the page and try again.", { code: reason || status }));
  return sentences(
    offer_name ? `${offer_name}: ${sentence}` : sentence,
    bookings && !sentence.includes(bookings) && t("Bookings in the way: {bookings}", { bookings }),
  );
}

/** Why a time in a grid or a series cannot be booked. Unlike a refusal, an obstacle names no limit. */
export function explainObstacle({ reason }: { reason: string }): string {
  if (reason === "TOO_FAR_AHEAD" || reason === "NOT_YET_ON_SALE") return t("This day cannot be booked yet.");
  if (reason === "TOO_SHORT" || reason === "STAY_TOO_LONG") return t("Choose another duration.");
  if (!wordings[reason] && !staffWordings[reason])
    return t("This cannot be booked online. Please contact the business.");
  return explain(new Refusal({ type: "", title: "", status: 409, reason, detail: "" }));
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

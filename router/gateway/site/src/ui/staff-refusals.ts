// The sentences that only staff read. On staff pages they come before the guests' ones. Guests never download this.
import type { Problem } from "@/api/types";
import { t } from "@/lib/i18n";
import { dateOf, type Wordings } from "./refusals";

const isAbout = ({ field = "" }: Problem, ...fields: string[]) => fields.includes(field);

const notYourRole = () => t("Your role does not allow this. Ask the owner of the business.");
const noBooking = () => t("Your business has no such booking or order. Search for the guest.");
const bookingChanged = () => t("This is no longer a part of the booking. Reload the page.");
const removed = () => t("This has been removed meanwhile. Reload the page.");
const linkEnded = () => t("This link no longer works. Replace it, or save it again.");
const limitReached = () => t("You have reached the limit for these. Remove one that you no longer need.");
const badPicture = () => t("The picture cannot be read. Upload it again as JPEG, PNG or WebP.");
const noApplications = () => t("This site takes no applications at the moment. Ask its administrator.");

/** Where an entry returns nothing, the guests' sentence applies. */
export const staffWordings: Wordings = {
  TOO_EARLY: () => t("The booking has not begun yet."),
  NOT_CHECKED_IN: () => t("Check the guest in first."),
  NOTHING_TO_UNDO: () => t("There is nothing to undo."),
  ANSWERED: () => t("This request is already answered."),
  UNIT_OCCUPIED: () => t("Another guest is still checked in there. Check them out first."),
  BLOCK_OVERLAPS: () => t("A part of that time is already blocked."),
  ABOVE_UNITS: () => t("That is more than you have named. Add names first."),
  ARCHIVED: () => t("The offer is archived. Restore it first."),
  BAD_TERMS: () => t("Check the deposit, the fees and the order of the steps."),
  BAD_RATE_PLAN: () => t("Check the rate plans. They can include only the offer's nightly extras."),
  NEGATIVE_PRICE: () => t("A reduction would make a price negative."),
  BAD_PROMOTION: () => t("Check the code, the discount and the dates."),
  TOO_MUCH: () => t("That is more than the amount that is left."),
  NOTHING_TO_INVOICE: () => t("There is nothing to invoice."),
  ALREADY_INVOICED: () => t("This is already invoiced. Reverse that invoice first."),
  ALREADY_CREDITED: () => t("The invoice is already reversed."),
  NO_SELLER_ADDRESS: () => t("Enter your address in the settings first."),
  NO_BUYER: () => t("Enter a name for the invoice."),
  REPORT_TOO_LARGE: () => t("The report is too large. Choose a shorter period."),
  OWNER_STAYS: () => t("The main owner cannot be removed or get another role."),
  BAD_SHORT_NAME: () => t("A short name has 3 to 40 letters (a to z), digits and hyphens."),
  SHORT_NAME_TAKEN: () => t("This short name is taken. Choose another one."),
  SHORT_NAME_RESERVED: () => t("This short name is taken. Choose another one."),
  TOO_MANY_PHOTOS: () => t("There is no space for more photos. Delete one first."),
  BAD_URL: () => t("This link is not valid."),
  NOT_YOURS: notYourRole,
  NOT_FOR_OTHERS: notYourRole,
  NO_RESERVATION: noBooking,
  NO_BOOKING: noBooking,
  NO_ORDER: noBooking,
  NO_SERIES: noBooking,
  NO_ITEM: bookingChanged,
  NO_STAY: bookingChanged,
  NO_CHARGE: bookingChanged,
  NO_CALENDAR: removed,
  NO_HOOK: removed,
  NO_MEMBER: removed,
  NO_BLOCK: removed,
  NO_COMBINATION: removed,
  NO_APPLICATION: removed,
  BAD_CALENDAR_KEY: linkEnded,
  NO_LINK: linkEnded,
  TOO_MANY_CALENDARS: limitReached,
  TOO_MANY_PROMOTIONS: limitReached,
  TOO_MANY_HOOKS: limitReached,
  TOO_MANY_SHORT_NAMES: limitReached,
  BAD_PICTURE: badPicture,
  PHOTO_HAS_METADATA: badPicture,
  BAD_CHUNK: badPicture,
  SIGNUP_FULL: noApplications,
  NO_APPLICATIONS: noApplications,
  WRONG_STATE: problem => {
    if (problem.field === "target")
      return t("Money moves only between two confirmed bookings or accepted orders. Check both.");
    if (problem.field === "payment")
      return t("The request was approved because of this payment. Cancel the request to cancel both.");
    return t("The present status does not allow this. Check what has happened meanwhile.");
  },
  CHECKED_IN: () => t("The guest is already checked in. Check them out, or undo the check-in."),
  NO_SHOW: () => t("The booking is marked as a no-show. Undo that first."),
  PARTLY_ABSENT: () => t("Only some rooms of this stay would be a no-show. Remove them from the booking instead."),
  NOT_CANCELLED: () => t("This booking is not cancelled, so there is nothing to reinstate."),
  SEVERAL_SHARDS: () => t("It includes other businesses. Ask the guest to book again."),
  SEVERAL_STAYS: () => t("The booking has several stays. Choose one of them."),
  BAD_CHARGE: problem => {
    if (problem.field === "extra") return t("City tax follows from the nights and guests. Change those instead.");
    return t("A charge needs a name and a price, and must belong to your part of the booking.");
  },
  NO_FEE: () => t("There is no fee left to waive."),
  ALREADY_VOIDED: () => t("This charge is already voided."),
  NO_UNIT: () => t("No room, table or court has this name. Check its spelling."),
  BAD_UNIT: problem => {
    if (problem.field === "most_people")
      return t("One of the tables has no number of seats. Enter how many guests they seat together.");
    if (isAbout(problem, "unit", "tables", "offer"))
      return t("This room, table or court cannot be used for that. Choose another one.");
    return t(
      "Check the names and sizes. A name has no comma, slash or leading dot, and the fewest guests cannot be more than the most.",
    );
  },
  UNIT_TAKEN: problem => {
    if (problem.field === "tables")
      return t("A table is taken, or its next party fits nowhere else. Choose another table, or fewer minutes.");
    return t("A block, or a booking that cannot be moved, is in the way.");
  },
  IN_USE: problem => {
    if (problem.field === "name")
      return t("An offer still uses a space with the old or the new name. Remove it from that offer first.");
    return t("This is still in use by bookings, orders, payments or joined tables. Finish or remove those first.");
  },
  BELOW_COMMITTED: problem => {
    if (problem.field === "max_uses")
      return t("The code has been used more often than that. Allow more uses, or delete it.");
    const date = dateOf(problem);
    if (date && problem.limit)
      return t("Already booked on {date}: {limit}. Move or cancel bookings first.", { date, limit: problem.limit });
    return t("More than that is already booked. Move or cancel bookings first.");
  },
  BAD_RANGE: problem => {
    if (isAbout(problem, "opening", "opening.exceptions", "times"))
      return t("Check the hours: each period must close after it opens, and a last day cannot be before the first.");
    if (problem.field === "delivery")
      return t("List the delivery areas from near to far, and check the restaurant’s position.");
    if (problem.field === "prices") return t("A price ends before it begins. Check its dates and times.");
    if (problem.field === "policy.max_stay")
      return t("The maximum length is shorter than the minimum. Correct one of them.");
    if (isAbout(problem, "seating", "seating.turn_times", "seating.shifts"))
      return t("Check the turn times and shifts. List each party size once, from the smallest to the largest.");
    return undefined;
  },
  BAD_POSTCODE: problem => {
    if (problem.field === "menu.delivery_zones")
      return t("A postcode prefix is listed twice, or has other signs than letters and digits. Correct it.");
    return undefined;
  },
  TOO_MANY: problem => {
    if (problem.field === "offers")
      return t("Too many offers or closures at once. Choose fewer, or open an earlier closure again.");
    return undefined;
  },
  CURRENCY_MIXED: problem => {
    if (isAbout(problem, "currency", "target"))
      return t("The currencies differ. Enter all amounts in the same one, and clear prices in the old one.");
    return undefined;
  },
  TOO_MANY_PAYMENTS: () =>
    t("This booking has too many payments. A new one can only replace one that was declined or voided."),
  TOO_MANY_INVOICES: () => t("This booking has too many invoices. Reverse one first."),
  BAD_INVOICE_DETAIL: problem => {
    if (problem.field === "iban") return t("This is not an IBAN. Check it, and write it in capitals.");
    if (problem.field === "bic") return t("A BIC has 8 or 11 capitals and digits. Check it.");
    if (problem.field === "number_prefix")
      return t("A number prefix may have letters, digits, the year and - / . _ and cannot end with a digit.");
    if (isAbout(problem, "lines", "shares", "also", "payer_id"))
      return t(
        "These lines cannot be invoiced together. Choose at least one of each booking, and no more than its amount.",
      );
    return t("Check the country, the tax currency and the exchange rate.");
  },
  NOT_ELECTRONIC: () =>
    t(
      "An electronic invoice needs the addresses and countries of both sides, and your tax number. Add them, and issue it again.",
    ),
  WHOSE_PAYMENT: () => t("It is not clear who paid for these lines. Choose the buyer’s payments."),
  BY_HAND: () => t("This money must be handed over in person. Do that, and then mark it as done."),
  NO_SHIFT: () => t("Nothing has been paid in this currency yet, so there is no shift to close."),
  BAD_ACCOUNT: () => t("This is not the id of a Stripe account. It begins with acct_."),
  NOT_KEPT: () => t("Something could be sold twice after this change. Book or block those dates first."),
  NO_CONFLICT: () => t("This conflict is already resolved."),
  NOT_BY_NIGHT: () => t("A portal’s calendar needs an offer that is sold by the night. Choose another one."),
  NO_IMPORT: () => t("There is nothing to fetch. Enter the portal’s calendar link first."),
  BAD_CURRENCY: () => t("A currency has three capital letters, such as EUR."),
  BAD_OPTION: () => t("Check the options: no two choices may have one name, and the number to choose must fit them."),
  BAD_OCCUPANCY: () => t("List the children’s ages from the youngest to the oldest."),
  BAD_EXTRA: () => t("An extra is listed twice or is not valid. Check the extras."),
  BAD_QUOTA: () => t("These offers cannot share their stock. Choose another one of yours with the same kind of dates."),
  PROVIDER_FIXED: () => t("An offer cannot move to another business. Add a new one there."),
  BAD_RESOURCE: () =>
    t(
      "Check the spaces, the time between bookings and the sessions. They must fit the offer’s slots and must not overlap.",
    ),
  INCOMPLETE: () => t("A part of this setting is missing. Fill in all of its fields."),
  BAD_ORIGIN: () => t("Write the site’s address like https://www.example.com, in small letters and without a path."),
  BAD_ZONE: () => t("This time zone is not known. Choose one from the list."),
  ZONE_SHIFTS_BOOKINGS: () => t("Coming bookings would get another time in this time zone. Move or cancel them first."),
  PHOTO_TOO_LARGE: () => t("The picture is too large. Choose a smaller one."),
  PHOTO_STORAGE_FULL: () => t("There is no space for more photos. Delete one first."),
  TOO_MANY_REVISIONS: () => t("The legal texts have been changed too often. Ask the administrator of this site."),
  SHORT_NAME_CHANGED: () => t("Somebody else has just changed this. Check it and try again."),
  BAD_MEMBER: () => t("This role cannot be given to this person. Check the login and the role."),
  NOT_APPROVED: () => t("Your application must be approved before you can open a business."),
  TOO_MANY_PROVIDERS: () => t("Your account cannot open more businesses. Ask the administrator of this site."),
  BAD_DISH: () => t("The portions of this cannot be set here. Pause it, or change it in the settings."),
  MENU_TOO_LARGE: () => t("The menu has too many dishes. Archive some in the settings."),
  WRONG_ROLE: () => t("Somebody else must take this step: the guest, the kitchen or the courier."),
  NOT_CLAIMED: () => t("Claim the delivery first."),
  CLAIMED: () => t("Another courier has claimed this delivery. Choose another one."),
  BAD_SPREADSHEET: () =>
    t(
      "This file is not a spreadsheet that can be read, is too large, or lacks a column that is needed. Save it as .xlsx or CSV, with headings and without a password.",
    ),
};

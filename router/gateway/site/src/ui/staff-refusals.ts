import { isStaffPage, language, t } from "@/lib/i18n";

const wordings = (): Partial<Record<string, string>> => ({
  NOT_YOURS: t("Your role does not allow this."),
  WRONG_STATE: t("The present status does not allow this."),
  TOO_EARLY: t("The booking has not begun yet."),
  NOT_CHECKED_IN: t("Check the guest in first."),
  NOTHING_TO_UNDO: t("There is nothing to undo."),
  ANSWERED: t("This request is already answered."),
  UNIT_OCCUPIED: t("Another guest is still checked in there. Check them out first."),
  UNIT_TAKEN: t("A block, or a booking that cannot be moved, is in the way."),
  BLOCK_OVERLAPS: t("A part of that time is already blocked."),
  BELOW_COMMITTED: t("More than that is already booked."),
  ABOVE_UNITS: t("That is more than you have named. Add names first."),
  ARCHIVED: t("The offer is archived. Restore it first."),
  BAD_TERMS: t("Check the deposit, the fees and the order of the steps."),
  BAD_RATE_PLAN: t("Check the rate plans. They can include only the offer's nightly extras."),
  NEGATIVE_PRICE: t("A reduction would make a price negative."),
  BAD_PROMOTION: t("Check the code, the discount and the dates."),
  TOO_MUCH: t("That is more than the amount that is left."),
  UNDER_WAY: t("The payment is being processed. Try again shortly."),
  NOTHING_TO_INVOICE: t("There is nothing to invoice."),
  ALREADY_INVOICED: t("This is already invoiced. Reverse that invoice first."),
  ALREADY_CREDITED: t("The invoice is already reversed."),
  NO_SELLER_ADDRESS: t("Enter your address in the settings first."),
  NO_BUYER: t("Enter a name for the invoice."),
  REPORT_TOO_LARGE: t("The report is too large. Choose a shorter period."),
  OWNER_STAYS: t("The main owner cannot be removed or get another role."),
  BAD_SHORT_NAME: t("A short name has 3 to 40 letters (a to z), digits and hyphens."),
  SHORT_NAME_TAKEN: t("This short name is taken. Choose another one."),
  SHORT_NAME_RESERVED: t("This short name is taken. Choose another one."),
  TOO_MANY_PHOTOS: t("There is no space for more photos. Delete one first."),
  BAD_URL: t("This link is not valid."),
});

/** In English the server's own message is shown instead, because it says more. */
export const staffWording = (reason = "") => (isStaffPage() && language() !== "en" ? wordings()[reason] : undefined);

import type { Offer, Provider } from "@/api/types";
import { t } from "@/lib/i18n";

export const offerKinds = (): [Offer["kind"], string][] => [
  ["room", t("Rooms")],
  ["table", t("Tables")],
  ["sport", t("Courts")],
  ["hall", t("Halls")],
  ["band", t("Bands")],
  ["slot", t("Appointments")],
  ["other", t("Other")],
];

export const providerKinds = (): [Provider["kind"], string][] => [
  ["hotel", t("Places to stay")],
  ["restaurant", t("Restaurants")],
  ["sports_club", t("Sports clubs")],
  ["conference_hall", t("Venues")],
  ["band", t("Bands")],
  ["other", t("More to book")],
];

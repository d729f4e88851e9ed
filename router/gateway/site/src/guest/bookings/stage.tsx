import type { Order, Reservation, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Badge, type Tone } from "@/ui/page";

export type Stage = NonNullable<Reservation["stage"]>;

export const stageOf = (booking: Reservation): Stage => booking.stage ?? booking.state;

export const hasAnswer = ({ answers = [] }: Reservation, kind: Schemas["ProviderAnswer"]["kind"]) =>
  answers.some(answer => answer.kind === kind);

/** The hold is not what the guest asked for, so they must accept it. */
export const needsAcceptance = (booking: Reservation) =>
  hasAnswer(booking, "offered") || booking.withdrawn !== undefined;

type Label = [text: string, tone?: Tone];

const stages = (): Record<Stage, Label> => ({
  held: [t("Not yet confirmed"), "warning"],
  requested: [t("Waiting for approval"), "warning"],
  waiting: [t("On the waiting list"), "info"],
  confirmed: [t("Confirmed"), "success"],
  checked_in: [t("Checked in"), "success"],
  completed: [t("Completed")],
  no_show: [t("No-show"), "danger"],
  cancelled: [t("Cancelled")],
  released: [t("Given up")],
  left: [t("Left the waiting list")],
  declined: [t("Declined"), "danger"],
  expired: [t("Expired")],
});

const orderStates = (): Record<Order["state"], Label> => ({
  placed: [t("Waiting for approval"), "warning"],
  accepted: [t("Confirmed"), "success"],
  preparing: [t("Being prepared"), "info"],
  ready: [t("Ready"), "success"],
  in_transit: [t("On its way"), "info"],
  collected: [t("Collected")],
  delivered: [t("Delivered")],
  failed: [t("Not delivered"), "danger"],
  returned: [t("Not delivered"), "danger"],
  cancelled: [t("Cancelled")],
  declined: [t("Declined"), "danger"],
  expired: [t("Expired")],
});

const badge = ([text, tone]: Label) => <Badge tone={tone}>{text}</Badge>;

export const StageBadge = ({ stage }: { stage: Stage }) => badge(stages()[stage]);
export const OrderBadge = ({ state }: { state: Order["state"] }) => badge(orderStates()[state]);

// What the desk can do with a booking at its stage.
import type { ComponentChildren } from "preact";
import { isRefusal, write } from "@/api/client";
import { confirmHold } from "@/api/confirm-hold";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import { dayOf, isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Loaded } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast, toastReply } from "@/ui/toast";
import { isAwaited, readBooking, unitWord, type Booking } from "../shared/bookings";
import { approve, ApproveChange, Decline, OfferPrice, Release } from "./answer";
import { Cancel, ExtendHold, NoShow } from "./endings";
import { Change } from "./change";
import { checkIn } from "./check-in";
import { CheckOut } from "./check-out";
import { isLate, LateArrival } from "./late-arrival";

const dialogs = () => ({
  lateArrival: { title: t("Check in"), Body: LateArrival },
  checkOut: { title: t("Check out"), Body: CheckOut },
  noShow: { title: t("No-show:"), Body: NoShow },
  cancel: { title: t("Cancel the booking of"), Body: Cancel },
  change: { title: t("Change the booking of"), Body: Change },
  approve: { title: t("Approve the request of"), Body: ApproveChange },
  offer: { title: t("Offer another price to"), Body: OfferPrice },
  decline: { title: t("Decline the request of"), Body: Decline },
  release: { title: t("Release the hold of"), Body: Release },
  extend: { title: t("Extend the hold of"), Body: ExtendHold },
});

export interface Task {
  kind: keyof ReturnType<typeof dialogs>;
  booking: Pick<Booking, "id" | "name">;
}

/** A page shows it outside its list, because the task may take the booking off that list. */
export function TaskDialog({ task: { kind, booking }, onClose }: { task: Task; onClose: () => void }) {
  const provider = useProvider();
  const query = useQuery(() => readBooking(booking.id, provider.id), [booking.id]);
  const { title, Body } = dialogs()[kind];
  if (query.loading) return null; // the dialog focuses its first field as it opens
  return (
    <Dialog title={`${title} ${booking.name}`} wide={kind === "change"} onClose={onClose}>
      <Loaded query={query}>{fresh => <Body booking={fresh} onClose={onClose} />}</Loaded>
    </Dialog>
  );
}

interface Props {
  booking: Booking;
  onTask: (task: Task) => void;
  /** Only the everyday steps, as small buttons. */
  inRow?: boolean;
  mayReinstate?: boolean;
}

export function StageButtons({ booking, onTask, inRow = false, mayReinstate }: Props) {
  const provider = useProvider();
  const seesMoney = useSeesMoney();
  const { id, name, version, stage, from } = booking;
  const word = unitWord(provider);
  const hasBegun = !from || !/^\d{4}-/.test(from) || dayOf(from, provider.zone) <= today(provider.zone);
  // A party may check in early on its day, but it is not missed before its time.
  const isDue = !from || isDay(from) || !(Date.parse(from) > Date.now());

  const button = (text: string, onClick: () => unknown, classes = "") => (
    <ActionButton
      key={text}
      class={inRow ? "small" : classes}
      label={inRow ? `${text}: ${name}` : undefined}
      onClick={onClick}
    >
      {text}
    </ActionButton>
  );
  const task = (text: string, kind: Task["kind"], classes?: string) =>
    button(text, () => onTask({ kind, booking }), classes);
  const undo = (version: number) => write("post", "/v1/reservations/{id}/undo", { id }, { version });
  const arrive = async () => {
    // The button is about to go, and the keyboard should stay in its row.
    document.activeElement?.closest("tr")?.querySelector("a")?.focus();
    if (!isLate(booking, today(provider.zone))) return checkIn(provider, booking);
    if (stage === "no_show") await undo(version); // so that the missed nights can be given up
    onTask({ kind: "lateArrival", booking });
  };
  const agree = async () => {
    // A row of a list has neither the fee nor the deposit.
    const change = booking.replaces ? await readBooking(id, provider.id) : undefined;
    if (change?.replaced ? change.replaced.fee_minor : change?.deposit_minor) onTask({ kind: "approve", booking });
    else await approve(booking);
  };
  const book = async () => {
    await confirmHold(id, version);
    toast(t("The booking of {name} is confirmed.", { name }));
  };
  const release = async (title: string, button: string) => {
    if (await confirm({ title, button, danger: true }))
      await write("post", "/v1/reservations/{id}/release", { id }, { version });
  };
  const reinstate = async () => {
    const text = t("It gets its old price and terms back, and the cancellation fee is dropped.");
    if (!(await confirm({ title: t("Reinstate the booking of {name}?", { name }), text, button: t("Reinstate") })))
      return;
    const { whole } = booking;
    try {
      toastReply(
        await write("post", "/v1/reservations/{id}/reinstate", { id: whole ?? id }, whole ? {} : { version }),
        t("The time zone has changed since the cancellation. Check the booking's time."),
      );
    } catch (error) {
      if (!isRefusal(error, "NO_RESERVATION", "NOT_YOURS")) throw error;
      throw new InputError(t("Other businesses are in this booking, so you cannot reinstate it. Make a new booking."));
    }
  };

  const change = task(t("Change booking"), "change");
  const buttons: Partial<Record<Booking["stage"], [everyday: ComponentChildren[], others: ComponentChildren[]]>> = {
    confirmed: [
      hasBegun
        ? [
            button(t("Check in"), arrive, "primary"),
            isDue && !booking.stages?.includes("completed") && task(t("No-show"), "noShow"),
          ]
        : [],
      [change, task(t("Cancel booking"), "cancel", "danger")],
    ],
    checked_in: [
      [
        task(t("Check out"), "checkOut", "primary"),
        isAwaited(booking, provider.zone) && button(t("Check in the others"), arrive),
      ],
      [change, button(t("Undo check-in"), () => undo(version))],
    ],
    completed: [[button(t("Undo check-out"), () => undo(version))], [change]],
    no_show: [
      [button(t("Came after all"), arrive)],
      [button(t("Undo no-show"), () => undo(version)), change, task(t("Free the {noun}", word), "cancel")],
    ],
    requested: [
      [
        button(t("Approve"), agree, "primary"),
        seesMoney && task(t("Other price"), "offer"),
        task(t("Decline"), "decline"),
      ],
      [],
    ],
    held: [
      [
        !booking.replaces && button(t("Confirm"), book, "primary"),
        task(t("Extend"), "extend"),
        task(t("Release"), "release"),
      ],
      [change],
    ],
    waiting: [
      [button(t("Remove"), () => release(t("Take {name} off the waiting list?", { name }), t("Take off the list")))],
      [],
    ],
    cancelled: [[], [mayReinstate && button(t("Reinstate"), reinstate)]],
  };
  const [everyday, others] = buttons[stage] ?? [[], []];
  return <>{inRow ? everyday : [...everyday, ...others]}</>;
}

// What the host does with a party: seat it, finish it, answer its request.
import { isRefusal, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useSeesMoney } from "@/api/role";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { useNow } from "@/lib/timers";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toastCheckIn } from "@/ui/toast";
import { dueOf, readPartyBills, unpaidBills } from "../party/bills";
import { stageLooks, type Party } from "./service";

const LATE_MS = 15 * 60_000;
const ASK_EARLY_MS = 180 * 60_000; // earlier than that, the host may have picked the wrong party

export async function attend(
  party: Party,
  step: "check-in" | "check-out" | "no-show",
  done: string,
  if_paid?: boolean,
) {
  const { id, version } = party.reservation;
  const after = await write("post", `/v1/reservations/{id}/${step}`, { id }, { version, if_paid });
  const undo = () => write("post", "/v1/reservations/{id}/undo", { id }, { version: after.version });
  const tables = step === "check-in" && after.assignments?.at(-1)?.units.join(" + ");
  toastCheckIn(after, `${party.name}: ${done}${tables ? `, ${t("at table {tables}", { tables })}` : ""}`, { undo });
}

async function seat(party: Party) {
  const far = Date.parse(party.from) - Date.now() > ASK_EARLY_MS;
  const text = t("The booking is for a later time. It will be moved to now.");
  if (far && !(await confirm({ title: t("Seat {name} now?", { name: party.name }), text, button: t("Seat now") })))
    return;
  await attend(party, "check-in", t("seated")).catch((error: unknown) => {
    if (!isRefusal(error, "SOLD_OUT")) throw error;
    throw new InputError(
      t("No table of that size is free for {name} now. Finish a party, or choose another size of table.", {
        name: party.name,
      }),
    );
  });
}

export const decide = ({ reservation: { id, version } }: Party, decision: "approve" | "decline") =>
  write("post", "/v1/reservations/{id}/decide", { id }, { decision, version });

async function finish(party: Party, provider: string, seesMoney: boolean) {
  try {
    await attend(party, "check-out", t("finished"), seesMoney || undefined);
  } catch (error) {
    const isUnpaid = isRefusal(error, "NOT_PAID");
    if (!isUnpaid && !isRefusal(error, "UPGRADE_PENDING")) throw error;
    const { id, due_minor, currency } = party.reservation;
    const due = isUnpaid ? dueOf(unpaidBills(await readPartyBills(id, provider))) : due_minor;
    const title = t("{name} still owes {amount}", { name: party.name, amount: money(due ?? 0, currency) });
    if (!due || (await confirm({ title, button: t("Finish anyway") }))) await attend(party, "check-out", t("finished"));
  }
}

/** Leads to the menu if the party has ordered nothing yet, and otherwise to its orders and their payment. */
export function OrderLink({ party: { name, stage, reservation }, small }: { party: Party; small?: boolean }) {
  const provider = useProvider();
  if (!useSeesMoney() || stage !== "checked_in") return null;
  return (
    <a
      class={small ? "button small" : "button"}
      aria-label={t("Order of {name}", { name })}
      href={staffUrl(provider, `/tables/${reservation.id}`)}
    >
      {t("Order")}
    </a>
  );
}

/** The usual next step. Its version makes a second press fail instead of taking the step after it. */
export function NextStep({ party, small, onDone }: { party: Party; small?: boolean; onDone?: () => void }) {
  const provider = useProvider();
  const seesMoney = useSeesMoney();
  const steps: Partial<Record<Party["stage"], [string, () => Promise<unknown>]>> = {
    requested: [t("Approve"), () => decide(party, "approve")],
    confirmed: [t("Seat"), () => seat(party)],
    no_show: [t("Seat"), () => seat(party)],
    checked_in: [t("Finish"), () => finish(party, provider.id, seesMoney)],
  };
  const step = steps[party.stage];
  if (!step) return null;
  const [text, run] = step;
  return (
    <ActionButton
      class={small ? "small" : "primary"}
      label={`${text} ${party.name}`}
      onClick={() => run().then(onDone)}
    >
      {text}
    </ActionButton>
  );
}

export function StageBadge({ party: { stage, from, to } }: { party: Party }) {
  const now = useNow(30_000);
  if (stage === "confirmed" && now > Date.parse(from) + LATE_MS) return <Badge tone="danger">{t("Late")}</Badge>;
  if (stage === "checked_in" && now > Date.parse(to)) return <Badge tone="warning">{t("Over time")}</Badge>;
  const [text, tone] = stageLooks()[stage] ?? [stage];
  return <Badge tone={tone}>{text}</Badge>;
}

export function SeatsBadge({ party }: { party: Party }) {
  const missing = party.assignment?.missing_seats;
  return missing ? (
    <Badge tone="danger">{t("{count, plural, one {# seat} other {# seats}} short", { count: missing })}</Badge>
  ) : null;
}

// Who changed what, from what to what, and what an undo makes of it.
import { useNames } from "@/api/names";
import { staffUrl, useProvider } from "@/api/provider";
import { useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { formatDay, formatTime } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Badge, Table } from "@/ui/page";
import { explainObstacle } from "@/ui/refusals";

export type Change = Schemas["ProviderChange"];
type Price = Schemas["ChangedPrice"];

export function useActorName() {
  const { owner } = useProvider();
  const { user, login } = useSession();
  const nameOf = useNames();
  return ({ actor, actor_login }: Change) => {
    if (actor === user) return t("{login} (you)", { login: login && nameOf(login) });
    return actor_login
      ? nameOf(actor_login)
      : actor === owner
        ? t("The main owner")
        : t("Account or API key …{id}", { id: actor.slice(-6) });
  };
}

function labelOf({ part, name = "", number = 0, first_day = "", last_day = "" }: Price): string {
  switch (part) {
    case "base":
      return t("Standard price");
    case "season":
      return t("Special price {number}", { number });
    case "plan_adult":
      return t("{name}, for each adult", { name });
    case "extra_adult":
      return t("Each further adult");
    case "single_reduction":
      return t("Reduction for one adult");
    case "child":
      return t("Child up to age {number}", { number });
    case "party":
      return t("Each guest of a large party");
    case "days":
      return number === 1
        ? formatDay(first_day)
        : t("{number} days from {first} to {last}", { number, first: formatDay(first_day), last: formatDay(last_day) });
    default:
      return name;
  }
}

function amountOf({ part }: Price, amount: number | undefined, currency: string): string {
  if (amount === undefined) return part === "days" ? t("usual price") : t("no price");
  return part === "plan_percent" ? `${amount} %` : money(amount, currency);
}

function What({
  change: { kind, subject, reference = "", name, prices, more_prices, currency, old_currency },
}: {
  change: Change;
}) {
  const provider = useProvider();
  if (kind === "cancellation")
    return (
      <>
        <a href={staffUrl(provider, `/bookings/${subject}`)}>{t("Cancelled booking {reference}", { reference })}</a>
        <div>{name}</div>
      </>
    );
  return (
    <>
      <strong>{name}</strong>
      {prices?.map((price, index) => (
        <div key={index}>
          {`${labelOf(price)}: ${amountOf(price, price.before, old_currency ?? currency)} → ${amountOf(price, price.after, currency)}`}
        </div>
      ))}
      {more_prices && <div>{t("Further prices: {count}", { count: more_prices })}</div>}
    </>
  );
}

function Amounts({
  change: { kind, call = "", reference = "", name, currency, before_minor = 0, after_minor = 0 },
}: {
  change: Change;
}) {
  const calls: Partial<Record<string, string>> = {
    "pay.Correct": t("Corrected a payment's method for {reference}", { reference }),
    "pay.Transfer": t("Moved money out of {reference}", { reference }),
    "pay.WriteOff": t("Wrote off a debt of {reference}", { reference }),
  };
  const titles: Partial<Record<Change["kind"], string>> = {
    lowered_bill: t("Lowered the bill of {reference}", { reference }),
    reversed_payment: t("Took back a payment for {reference}", { reference }),
    refund: t("Refunded a payment for {reference}", { reference }),
    till_float: t("Float changed"),
  };
  return (
    <>
      <strong>{calls[call] ?? titles[kind]}</strong>
      <div>{name}</div>
      <div>{`${money(before_minor, currency)} → ${money(after_minor, currency)}`}</div>
    </>
  );
}

function why(reason: string): string {
  if (reason === "STALE_VERSION") return t("What was changed again since stays as it is.");
  if (reason === "SOLD_OUT") return t("It is no longer free. Please contact the guest.");
  if (reason === "SEVERAL_SHARDS") return t("It includes other businesses. Ask the guest to book again.");
  if (reason === "BY_HAND") return t("This has to be put right by hand.");
  if (reason === "CURRENCY_MIXED") return t("The currency has changed.");
  return explainObstacle({ reason });
}

function Outcome({ change: { outcome, reason, undone_at }, preview }: { change: Change; preview?: boolean }) {
  if (reason)
    return (
      <div>
        <Badge tone="warning">{outcome === "partly" ? t("Fits only in part") : t("No longer fits")}</Badge>{" "}
        {why(reason)}
      </div>
    );
  return (outcome ?? undone_at) ? <Badge tone="success">{preview ? t("Can be undone") : t("Undone")}</Badge> : null;
}

export function ChangeTable({ label, changes, preview }: { label: string; changes: Change[]; preview?: boolean }) {
  const { zone } = useProvider();
  const nameOf = useActorName();
  return (
    <Table label={label}>
      <thead>
        <tr>
          <th>{t("Who and when")}</th>
          <th>{t("What changed")}</th>
        </tr>
      </thead>
      <tbody>
        {changes.map((change, index) => (
          <tr key={index}>
            <td>
              {nameOf(change)}
              <div class="muted">{formatTime(change.at, zone)}</div>
            </td>
            <td>
              {change.before_minor === undefined ? <What change={change} /> : <Amounts change={change} />}
              <Outcome change={change} preview={preview} />
            </td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}

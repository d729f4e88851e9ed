import type { Schemas } from "@/api/types";
import { addDays, dayOf, formatClock, formatShortDay, isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { countedName, isForEvents, isTime, type Expanded } from "./items";
import "./shared.css";

export const Amount = ({ label, amount, total }: { label: string; amount: string; total?: boolean }) => (
  <div class={total ? "guest-amount total" : "guest-amount"}>
    <dt>{label}</dt>
    <dd>{amount}</dd>
  </div>
);

type Line = Schemas["ReserveLine"];

/** Nights or hours at different prices are separate lines, which need their dates to be told apart. */
function labelOf(line: Line, all: Line[], zone?: string, offers?: Expanded["offers"]): string {
  if (line.party_minor && line.party_minor === line.unit_price_minor) return t("Deposit for your party");
  const name = countedName(line.name, line.quantity);
  if (line.included) return t("{name} (included)", { name });
  const isSplit = all.some(other => other.name === line.name && other.from !== line.from);
  if (isSplit && isTime(line.from) && line.to) {
    const day = dayOf(line.from, zone);
    const isOneDay = all.every(other => !isTime(other.from) || dayOf(other.from, zone) === day);
    return `${name}, ${isOneDay ? "" : `${formatShortDay(day)}, `}${formatClock(line.from, zone)} – ${formatClock(line.to, zone)}`;
  }
  if (!isSplit || !isDay(line.from) || !line.to) return name;
  const last = isForEvents(offers?.[line.offer]) ? addDays(line.to, -1) : line.to;
  return `${name}, ${formatShortDay(line.from)}${last === line.from ? "" : ` – ${formatShortDay(last)}`}`;
}

/** A discount has a line for each VAT rate, which matters only on a receipt. */
function joinDiscounts(lines: Line[]): Line[] {
  const discounts = lines.filter(line => line.kind === "discount");
  const amount_minor = discounts.reduce((sum, line) => sum + line.amount_minor, 0);
  const joined = discounts.slice(0, 1).map(line => ({ ...line, amount_minor }));
  return [...lines.filter(line => line.kind !== "discount"), ...joined];
}

export const debtLabel = () => t("Other bills charged to this booking");

export function PriceLines(props: {
  lines: Line[];
  debt?: number;
  total: number;
  tax?: number;
  zone: string | undefined;
  offers: Expanded["offers"];
  currency: string;
}) {
  const { total, debt = 0, tax = 0, currency } = props;
  // A party's deposit is on the first slot of its table, and the other slots cost nothing.
  const hasDeposit = props.lines.some(line => line.party_minor);
  const lines = joinDiscounts(props.lines.filter(line => !line.voided_at && !(hasDeposit && line.amount_minor === 0)));
  return (
    <dl class="stack tight">
      {lines.map((line, index) => (
        <Amount
          key={index}
          label={labelOf(line, lines, props.zone, props.offers)}
          amount={money(line.amount_minor, currency)}
        />
      ))}
      {debt > 0 && <Amount label={debtLabel()} amount={money(debt, currency)} />}
      <Amount total label={t("Total")} amount={money(total, currency)} />
      {tax > 0 && <Amount label={t("Including VAT")} amount={money(tax, currency)} />}
    </dl>
  );
}

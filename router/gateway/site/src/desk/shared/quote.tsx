// What the server says that a booking or a change would cost.
import { useProvider } from "@/api/provider";
import type { Query } from "@/api/query";
import type { Result, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { explainOverrides } from "@/ui/refusals";
import { momentText } from "./bookings";
import "../money/folio.css";

export type Quote = Result<"post", "/v1/reservations/quote">;

/** The quote for the present input, unless it is still loading or was refused. */
export const currentQuote = (query: Query<Quote | undefined>) =>
  query.loading || query.error !== undefined ? undefined : query.data;

/** Empty if nothing goes back, or the server cannot tell. */
export const refundText = ({ refund_minor, currency }: Pick<Quote, "refund_minor" | "currency">) =>
  refund_minor ? t("{amount} goes back to the guest.", { amount: money(refund_minor, currency) }) : "";

export const Sum = (props: { name: string; minor: number; currency: string; total?: boolean }) => (
  <>
    <dt class={props.total ? "folio-total" : undefined}>{props.name}</dt>
    <dd class={props.total ? "folio-total" : undefined}>{money(props.minor, props.currency)}</dd>
  </>
);

export function CancellationTerms(props: { periods: Schemas["ReserveCancelPeriod"][]; currency: string }) {
  const { zone } = useProvider();
  const steps = props.periods.map(({ fee_minor, ends_at }) => {
    const cost = fee_minor > 0 ? money(fee_minor, props.currency) : t("free ## of charge");
    return ends_at ? t("{cost} until {time}", { cost, time: momentText(ends_at, zone) }) : cost;
  });
  return (
    <small>{t("Cancellation: {terms}.", { terms: steps.join(`, ${t("then")} `) || t("only through the desk") })}</small>
  );
}

/** A change of a booking: its totals before and after, and the fee. */
export function ChangeSums({
  quote,
  before,
}: {
  quote: Quote;
  before: { total_minor: number; unowed_tax_minor?: number; currency: string };
}) {
  const { currency } = quote;
  return (
    <dl class="folio-sums">
      <Sum name={t("Present total")} minor={before.total_minor} currency={before.currency} />
      <Sum name={t("New total")} minor={quote.total_minor} currency={currency} />
      {quote.fee_minor > 0 && <Sum name={t("Fee for this change")} minor={quote.fee_minor} currency={currency} />}
      {before.unowed_tax_minor !== undefined && (
        <Sum name={t("City tax for unused nights")} minor={-before.unowed_tax_minor} currency={before.currency} />
      )}
      {quote.refund_minor ? (
        <Sum name={t("Goes back to the guest")} minor={quote.refund_minor} currency={currency} />
      ) : null}
      {quote.due_minor !== undefined && (
        <Sum name={t("New balance")} minor={quote.due_minor} currency={currency} total />
      )}
    </dl>
  );
}

/** The rules for customers that the desk is about to pass over. */
export const Overrides = ({ reasons }: { reasons?: string[] }) =>
  reasons ? (
    <p class="notice warning">
      {explainOverrides(reasons)} {t("The desk can book it all the same.")}
    </p>
  ) : null;

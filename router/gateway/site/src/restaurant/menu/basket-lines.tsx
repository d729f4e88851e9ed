// A basket's lines, with the prices and the total of its quote.
import { isRefusal } from "@/api/client";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage } from "@/ui/action";
import { Badge } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { allergenText } from "./allergens";
import {
  addLine,
  lineKey,
  refusalOf,
  refusesCode,
  type BasketState,
  type Line,
  type Quote,
  type QuoteQuery,
} from "./basket";
import { Stepper } from "./stepper";
import { minimumText, Sums } from "./sums";
import "./basket.css";

function LineRow({ line, quote, onStep }: { line: Line; quote?: Quote; onStep: (step: number) => void }) {
  // The quote of a change has two lines for a dish if some portions keep an old price.
  const quoted = quote?.lines.filter(other => lineKey(other) === lineKey(line)) ?? [];
  const refused = quoted.find(other => !other.orderable);
  const price = quoted.reduce((sum, other) => sum + other.line_minor, 0);
  return (
    <li>
      <div class="basket-line-text">
        <strong>{line.name}</strong>
        {line.options && <span>{line.options.join(", ")}</span>}
        {quoted[0] && <small>{allergenText(quoted[0])}</small>}
        {refused && (
          <Badge tone="danger">
            {refused.available > 0 && !refused.unlimited
              ? t("Only {count} left.", { count: refused.available })
              : t("Not available")}
          </Badge>
        )}
      </div>
      <div class="basket-line-amount">
        <span class="number">{quoted.length > 0 ? money(price, quote?.currency) : "\u00a0"}</span>
        <Stepper name={[line.name, ...(line.options ?? [])].join(", ")} value={line.quantity} onStep={onStep} />
      </div>
    </li>
  );
}

/** Why the basket cannot be ordered. A quote's reason comes without the details of a refusal; its lines have those. */
function obstacleOf({ data, error }: QuoteQuery): unknown {
  if (isRefusal(error, "BAD_OPTION")) {
    const text = t("Its options have changed. Remove it from the basket and choose it again.");
    return new InputError([error.problem.offer_name, text].filter(Boolean).join(": "));
  }
  if (!data?.reason) return error;
  if (data.reason === "TOO_MANY_CHANGES")
    return new InputError(t("This order cannot be changed again. Please contact the restaurant."));
  if (data.lines.some(line => !line.orderable))
    return new InputError(t("Change or remove the dishes that are marked."));
  if (data.reason === "BELOW_MINIMUM") return new InputError(minimumText(data.minimum_minor ?? 0, data.currency));
  if (data.reason === "SHUT") return new InputError(t("The kitchen takes no orders for this time."));
  return refusalOf(data.reason);
}

export function BasketLines({ state, quote }: { state: BasketState; quote: QuoteQuery }) {
  const { lines } = state.basket;
  const { data } = quote;
  if (lines.length === 0) return <p class="muted">{t("Your basket is empty.")}</p>;
  const lacksPostcode = data?.reason === "BAD_HANDOVER";
  return (
    <>
      <ul class="plain-list basket-lines">
        {lines.map(line => (
          <LineRow
            key={lineKey(line)}
            line={line}
            quote={data}
            onStep={quantity => state.change({ lines: addLine(lines, { ...line, quantity }) })}
          />
        ))}
      </ul>
      {data && (
        <div class="basket-sums" aria-live="polite" aria-busy={quote.loading}>
          <Sums of={data} lacksPostcode={lacksPostcode} />
        </div>
      )}
      {!lacksPostcode && !refusesCode(data) && <ErrorMessage error={obstacleOf(quote)} />}
    </>
  );
}

// The last step of an order, for a guest and for the desk: where it goes, a note, and the button that names the price.
import type { ComponentChildren } from "preact";
import { write } from "@/api/client";
import type { Body } from "@/api/types";
import { CodeField } from "@/guest/checkout/code-field";
import { useGuestAcceptance } from "@/guest/privacy/accept";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage, Form } from "@/ui/action";
import { MoneyField, TextField } from "@/ui/fields";
import { refusalOf, refusesCode, type BasketState, type QuoteQuery, type QuoteRequest } from "./basket";

interface Props {
  state: BasketState;
  request: QuoteRequest;
  quote: QuoteQuery;
  currency: string | undefined;
  who: Pick<Body<"post", "/v1/orders">, "contact" | "customer" | "party" | "table">;
  guestKey?: string;
  onPlaced: (order: { id: string; version: number; number?: number }) => void | Promise<void>;
  /** The contact's fields. */
  children: ComponentChildren;
}

export function OrderForm({ state, request, quote, currency, who, guestKey, onPlaced, children }: Props) {
  const { basket, change } = state;
  const { data } = quote;
  const terms = useGuestAcceptance();
  const place = async () => {
    const order = await write(
      "post",
      "/v1/orders",
      {},
      {
        ...request,
        ...who,
        accepted_terms: await terms.accepted(),
        address: request.handover === "delivery" ? basket.address : undefined,
        table: request.handover === "table" ? (who.table ?? basket.table) : undefined,
        note: basket.note?.trim() || undefined,
        expected_total_minor: data?.total_minor,
      },
      { guestKey },
    );
    state.clear();
    await onPlaced(order);
  };
  return (
    <Form
      onSubmit={place}
      subject={request}
      submit={data ? t("Order for {total}", { total: money(data.total_minor, data.currency) }) : t("Place the order")}
      disabled={quote.loading || quote.error !== undefined || !data?.orderable}
    >
      {children}
      {request.handover === "delivery" && (
        <TextField
          label={t("Street and number")}
          autocomplete="street-address"
          maxLength={300}
          required
          value={basket.address}
          onChange={address => change({ address })}
        />
      )}
      {request.handover === "table" && !who.party && (
        <TextField
          label={t("Table number")}
          maxLength={40}
          required
          value={basket.table}
          onChange={table => change({ table })}
        />
      )}
      <TextField
        label={t("Allergies and notes for the kitchen")}
        rows={2}
        maxLength={500}
        value={basket.note}
        onChange={note => change({ note })}
      />
      {currency && !who.party && (
        <MoneyField
          label={t("Tip (optional)")}
          currency={currency}
          value={basket.tip_minor}
          onChange={tip_minor => change({ tip_minor })}
        />
      )}
      <CodeField code={basket.promotion_code ?? ""} onApply={code => change({ promotion_code: code || undefined })} />
      {refusesCode(data) && <ErrorMessage error={refusalOf(data?.reason ?? "")} />}
      {data?.reason === "BAD_HANDOVER" && <p class="notice warning">{t("Check your postcode above to order.")}</p>}
      {terms.fields}
    </Form>
  );
}

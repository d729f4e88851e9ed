// Changing a booking's dates, guests or extras, with the new price in sight.
import { ask, isRefusal, write } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Reservation, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { useStored } from "@/lib/storage";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Loaded } from "@/ui/page";
import { toast } from "@/ui/toast";
import type { Bill } from "../payment/bills";
import { PayBill } from "../payment/pay";
import { ExtraFields, ItemFields } from "../shared/item-fields";
import { providerOf, providersOf, type Expanded, type Item } from "../shared/items";
import { Amount } from "../shared/price-lines";
import { answerOf } from "../shared/quote";
import { Terms } from "../shared/terms";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  bills: Bill[];
}

// Only staff may send an agreed price. Nights that stay keep theirs anyway.
const itemsOf = (booking: Reservation): Item[] =>
  booking.items.map(item => ({ ...item, agreed_price_minor: undefined }));

type Price = Pick<Schemas["ReserveQuoteReply"], "total_minor" | "fee_minor" | "due_minor" | "currency">;

function Sums({ booking, price }: { booking: Reservation; price: Price }) {
  const { total_minor: total, due_minor: due, currency } = price;
  const difference = total - booking.total_minor;
  return (
    <dl class="stack tight">
      <Amount label={t("Previous total")} amount={money(booking.total_minor, booking.currency)} />
      <Amount label={t("Difference")} amount={(difference > 0 ? "+" : "") + money(difference, currency)} />
      <Amount total label={t("New total")} amount={money(total, currency)} />
      <Amount label={t("Fee for this change")} amount={money(price.fee_minor, currency)} />
      {due !== undefined && <Amount label={t("Left to pay afterwards")} amount={money(due, currency)} />}
    </dl>
  );
}

function NewPrice({ booking, expanded, quote }: Omit<Props, "bills"> & { quote: Schemas["ReserveQuoteReply"] }) {
  return (
    <div class="notice stack" role="status">
      <Sums booking={booking} price={quote} />
      <Terms
        periods={quote.cancellation}
        lines={quote.lines}
        total={quote.total_minor}
        currency={quote.currency}
        zone={providersOf(booking.items, expanded)[0]?.zone}
      />
    </div>
  );
}

/** A prepaid stay is extended only once the difference is authorised. */
function Refused({ booking, refusal, bills }: Omit<Props, "expanded"> & { refusal: unknown }) {
  const [bill, ...others] = bills;
  const problem = isRefusal(refusal, "NOT_PAID") ? refusal.problem : undefined;
  const { due_minor, total_minor, fee_minor = 0, currency = booking.currency } = problem ?? {};
  if (!due_minor || !bill || others.length > 0) return <ErrorMessage error={refusal} />;
  return (
    <>
      {total_minor !== undefined && (
        <div class="notice" role="status">
          <Sums booking={booking} price={{ total_minor, fee_minor, currency }} />
        </div>
      )}
      <p class="notice info">
        {t("This change must be paid for first. After paying, you come back here to confirm it.")}{" "}
        {t("The amount includes any fee for the change, which can be as high as the cancellation fee.")}
      </p>
      <PayBill required bill={{ ...bill, due_minor, deposit_due_minor: 0 }} />
    </>
  );
}

function MoveDialog(props: Props & { items: Item[]; setItems: (items: Item[] | null) => void }) {
  const { booking, expanded, items, setItems } = props;
  const { id, version } = booking;
  const isChanged = JSON.stringify(items) !== JSON.stringify(itemsOf(booking));
  const answer = useQuery(
    async () => (isChanged ? answerOf(ask("/v1/reservations/{id}/move/quote", { id }, { items })) : null),
    [id, items, isChanged, props.bills],
    { keepPrevious: true },
  );
  const quote = answer.data?.quote;
  const move = async () => {
    const expected = { expected_total_minor: quote?.total_minor, expected_fee_minor: quote?.fee_minor };
    await write("post", "/v1/reservations/{id}/move", { id }, { items, version, ...expected });
    setItems(null);
    toast(t("Your booking has been changed."));
  };
  return (
    <Dialog title={t("Change booking")} onClose={() => setItems(null)}>
      <Form onSubmit={move} submit={t("Confirm the change")} disabled={!quote || answer.loading}>
        {items.map((item, index) => {
          const offer = expanded.offers?.[item.offer];
          const onChange = (next: Item) => setItems(items.with(index, next));
          return (
            offer && (
              <fieldset key={index}>
                <legend>{offer.name}</legend>
                <ItemFields item={item} offer={offer} zone={providerOf(item, expanded)?.zone} onChange={onChange} />
                <ExtraFields item={item} offer={offer} onChange={onChange} />
                {items.length > 1 && (
                  <button type="button" class="quiet small" onClick={() => setItems(items.toSpliced(index, 1))}>
                    {t("Remove")}
                  </button>
                )}
              </fieldset>
            )
          );
        })}
        <Loaded query={answer}>
          {data => {
            if (!data) return <p class="muted">{t("You will see the new price before you confirm.")}</p>;
            if (data.quote) return <NewPrice booking={booking} expanded={expanded} quote={data.quote} />;
            return <Refused booking={booking} refusal={data.refusal} bills={props.bills} />;
          }}
        </Loaded>
      </Form>
    </Dialog>
  );
}

export function MoveButton(props: Props) {
  // It is stored so that the dialog is open again after a card payment.
  const [items, setItems] = useStored<Item[] | null>(`move:${props.booking.id}`, null);
  return (
    <>
      <button onClick={() => setItems(itemsOf(props.booking))}>{t("Change booking")}</button>
      {items && <MoveDialog {...props} items={items} setItems={setItems} />}
    </>
  );
}

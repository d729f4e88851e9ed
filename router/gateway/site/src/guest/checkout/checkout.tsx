// The last step before booking: the basket, who is coming, the price and the terms.
import { useEffect, useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { newGuestKey } from "@/api/guest-key";
import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import { useNavigate, useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { forgetVisitor, useStored, visitor } from "@/lib/storage";
import { ErrorMessage, useAction } from "@/ui/action";
import { TextField } from "@/ui/fields";
import { Empty, Loaded, Loading, Page } from "@/ui/page";
import { JoinOffer, useVacancy } from "../joint/vacancy";
import { useAcceptance } from "../privacy/accept";
import { useBasket, type Basket } from "../shared/basket";
import { isForEvents, providersOf, unitText, type Expanded, type Item } from "../shared/items";
import { answerOf, quoteItems, type Quote } from "../shared/quote";
import { bookingUrl, rememberCheckout, Unfinished } from "../shared/unfinished";
import { BasketItems } from "./basket-items";
import "./checkout.css";
import { ContactFields, useContact } from "./contact";
import { useEventDetails } from "./event";
import { dependsOnDay, FirstFree } from "./first-free";
import { AccountLinks, PromotionCode, Summary } from "./summary";
import { WaitOffer } from "./wait-offer";
import { readExpanded } from "../shared/expand";

/** In a joint booking, the server takes a prepaid offer only as the first item. */
function prepaidFirst(items: Item[], { offers }: Expanded): Item[] {
  const rank = (item: Item) => (offers?.[item.offer]?.policy?.prepaid ? 0 : 1);
  return items.toSorted((a, b) => rank(a) - rank(b));
}

function buttonText({ mode, total_minor, currency }: Quote): string {
  const price = money(total_minor, currency);
  if (mode === "waitlist") return t("Join the waiting list");
  if (mode === "request") return t("Request for {price}", { price });
  return mode === "hold" ? t("Reserve for {price} and go to payment", { price }) : t("Book for {price}", { price });
}

function CheckoutForm({ basket, expanded }: { basket: Basket; expanded: Expanded }) {
  const { login } = useSession();
  const navigate = useNavigate();
  const [query] = useQueryString();
  const form = useContact();
  const [note, setNote] = useStored("booking-note", "", visitor);
  const [newKey] = useState(newGuestKey);
  const guestKey = login ? undefined : newKey;
  const items = prepaidFirst(basket.items, expanded);
  const promotion_code = query.code;
  const mode = query.wait ? "waitlist" : "book";
  const unit = query.wait ? undefined : basket.unit;
  const eventDetails = useEventDetails(items, expanded);
  const pay_later = items.some(item => isForEvents(expanded.offers?.[item.offer])) || undefined;
  const answer = useQuery(
    () => answerOf(quoteItems(items, { mode, promotion_code, unit, pay_later }, { guestKey })),
    [items, mode, promotion_code, unit, pay_later, login],
    { keepPrevious: true },
  );
  const { quote, refusal } = answer.data ?? {};
  const { busy, error, run, clearError } = useAction();
  useEffect(clearError, [JSON.stringify(items), mode, unit]);
  const terms = useAcceptance(providersOf(items, expanded));

  async function book({ mode, pay_later, total_minor }: Quote) {
    const accepted_terms = await terms.accepted();
    if (guestKey) rememberCheckout(guestKey);
    // The price of a place from the waiting list is set when it becomes free.
    const expected_total_minor = mode === "waitlist" ? undefined : total_minor;
    const body = {
      mode,
      items,
      unit: mode === "waitlist" ? undefined : unit,
      pay_later,
      promotion_code,
      expected_total_minor,
      note: note.trim() || undefined,
    };
    const { id } = await write(
      "post",
      "/v1/reservations",
      {},
      { ...body, accepted_terms, contact: { ...form.contact, ...eventDetails.contact } },
      { guestKey },
    );
    navigate(bookingUrl(id, guestKey), true);
    basket.set([]);
    form.keepTelephone?.();
    forgetVisitor();
  }
  const submit = (event: Event) => {
    event.preventDefault();
    if (quote && !answer.loading) void run(() => book(quote));
  };
  const [first] = items;
  const [reader, partner] = providersOf(items, expanded);
  const noteHint =
    reader &&
    partner &&
    t("Only {name} reads this. The conversation on your booking's page reaches all the businesses.", {
      name: reader.name,
    });
  const isUnitTaken = isRefusal(refusal, "SOLD_OUT") && refusal.problem.field === "unit";
  const needsAccount = isRefusal(refusal, "NO_GUESTS", "GUEST_LIMIT");
  return (
    <form class="with-side" onSubmit={submit}>
      <div class="stack">
        <BasketItems basket={basket} expanded={expanded} />
        {!needsAccount && (
          <section class="card stack">
            <h2>{t("Your details")}</h2>
            {!login && <AccountLinks optional />}
            <ContactFields form={form} />
            {eventDetails.fields}
            <TextField
              label={t("Requests (optional)")}
              hint={noteHint}
              rows={2}
              maxLength={250}
              value={note}
              onChange={setNote}
            />
          </section>
        )}
      </div>
      <section class="card stack checkout-summary" aria-busy={answer.loading}>
        <h2>{t("Summary")}</h2>
        <Loaded query={answer}>
          {() => quote && <Summary quote={quote} offers={expanded?.offers} providers={providersOf(items, expanded)} />}
        </Loaded>
        <PromotionCode />
        {terms.fields}
        {unit && first && isUnitTaken ? (
          <>
            <p class="notice danger" role="alert">
              {t("{unit} is taken at that time. Choose another one, or another time.", {
                unit: unitText(unit, expanded.offers?.[first.offer]),
              })}
            </p>
            <button type="button" class="primary" onClick={() => basket.add(first)}>
              {t("Take any that is free")}
            </button>
          </>
        ) : (
          <ErrorMessage error={refusal ?? error} />
        )}
        {needsAccount && <AccountLinks />}
        {dependsOnDay(refusal) && !isUnitTaken && <FirstFree basket={basket} expanded={expanded} />}
        {isRefusal(refusal, "SOLD_OUT") && !isUnitTaken && mode !== "waitlist" && (
          <WaitOffer items={items} guestKey={guestKey} onJoin={book} />
        )}
        {quote && (
          <button
            class="primary wide"
            aria-busy={busy}
            disabled={answer.loading}
            onClick={event => event.detail > 1 && event.preventDefault()}
          >
            {buttonText(quote)}
          </button>
        )}
      </section>
    </form>
  );
}

function JoinOrBook(props: { basket: Basket; expanded: Expanded }) {
  const { data: vacancy, loading } = useVacancy(props.basket, props.expanded);
  if (loading && vacancy === undefined) return <Loading />;
  return vacancy ? <JoinOffer {...props} vacancy={vacancy} /> : <CheckoutForm {...props} />;
}

export default function Checkout() {
  const provider = useProvider();
  const basket = useBasket();
  const ids = [...new Set(basket.items.map(item => item.offer))];
  const expanded = useQuery(() => readExpanded(ids), [ids], { keepPrevious: true });
  return (
    <Page title={t("Complete your booking")}>
      <Unfinished />
      {ids.length > 0 ? (
        <Loaded query={expanded}>{data => <JoinOrBook basket={basket} expanded={data} />}</Loaded>
      ) : (
        <Empty>
          <p>{t("You have not selected anything yet.")}</p>
          <a href={businessUrl(provider)}>{t("See what {name} offers", { name: provider.name })}</a>
        </Empty>
      )}
    </Page>
  );
}

// /PROVIDER/menu/checkout
import { useState } from "preact/hooks";
import { preview } from "@/api/client";
import { newGuestKey, withGuestKey } from "@/api/guest-key";
import { businessUrl, useProvider } from "@/api/provider";
import { loginUrl, useSession } from "@/api/session";
import { Redirect } from "@/app/routing";
import { ContactFields, useContact } from "@/guest/checkout/contact";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { useStored, visitor } from "@/lib/storage";
import { Empty, Loaded, Page } from "@/ui/page";
import { handoverOf, quoteRequest, useBasket, useQuote, type Basket, type BasketState } from "./basket";
import { BasketLines } from "./basket-lines";
import { HandoverChoice } from "./handover";
import { useMenu, type Menu } from "./menu";
import { OrderForm } from "./order-form";

function Checkout({ menu, state }: { menu: Menu; state: BasketState }) {
  const provider = useProvider();
  const navigate = useNavigate();
  const { cards, login } = useSession();
  const [newKey] = useState(newGuestKey);
  const guestKey = login ? undefined : newKey;
  const contact = useContact();
  // The basket outlasts the visit, so the street and the allergies are kept apart from it.
  const [own, setOwn] = useStored<Pick<Basket, "address" | "note">>("order-details", {}, visitor);
  const withOwn: BasketState = {
    ...state,
    basket: { ...state.basket, ...own },
    change: changes =>
      "address" in changes || "note" in changes ? setOwn({ ...own, ...changes }) : state.change(changes),
  };
  const request = quoteRequest(provider, state.basket, handoverOf(state.basket, menu.handovers));
  const quote = useQuote(request);
  const prepaid = menu.dishes.some(dish => dish.prepaid && request.lines.some(line => line.offer === dish.offer));
  return (
    <>
      <HandoverChoice menu={menu} state={state} offered={menu.handovers} />
      <section class="card stack">
        <h2>{t("Basket")}</h2>
        <BasketLines state={state} quote={quote} />
        <small>
          {prepaid
            ? t("You pay online in the next step.")
            : cards
              ? t("You can pay online in the next step, or when you get your order.")
              : t("Pay when you get your order.")}
        </small>
      </section>
      <section class="card stack">
        <h2>{t("Your details")}</h2>
        <OrderForm
          state={withOwn}
          {...{ request, quote, guestKey }}
          currency={quote.data?.currency ?? menu.dishes[0]?.currency}
          who={{ contact: contact.contact }}
          onPlaced={({ id }) => {
            contact.keepTelephone?.();
            navigate(withGuestKey(`/orders/${id}`, guestKey), true);
          }}
        >
          <ContactFields form={contact} needsTelephone={request.handover === "delivery" || !login} />
        </OrderForm>
      </section>
    </>
  );
}

export default function CheckoutPage() {
  const provider = useProvider();
  const state = useBasket(`basket:${provider.id}`);
  const menu = useMenu(provider.id, state.basket.wanted_at);
  const { login } = useSession();
  if (!login && !provider.menu?.guest_orders)
    return preview.of ? <Page title={t("Guests must log in to order")} class="narrow" /> : <Redirect to={loginUrl()} />;
  return (
    <Page
      title={t("Your order from {name}", { name: provider.name })}
      subtitle={<a href={businessUrl(provider, "/menu")}>{t("Back to the menu")}</a>}
      class="narrow"
    >
      {state.basket.lines.length === 0 ? (
        <Empty>{t("Your basket is empty.")}</Empty>
      ) : (
        <Loaded query={menu}>{data => <Checkout menu={data} state={state} />}</Loaded>
      )}
    </Page>
  );
}

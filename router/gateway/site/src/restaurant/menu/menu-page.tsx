// /PROVIDER/menu. With ?table=5, as on a card on that table, the order is brought there.
import { useEffect } from "preact/hooks";
import { businessUrl, useProvider } from "@/api/provider";
import { isEmbedded } from "@/app/embedded";
import { useQueryString, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";
import { handoverOf, quoteRequest, useBasket, useQuote, type BasketState } from "./basket";
import { HandoverChoice } from "./handover";
import { useMenu, type Menu } from "./menu";
import { Ordering } from "./ordering";
import { basketText, parseBasket } from "./shared-basket";

function useBasketFromAddress(menu: Menu, state: BasketState) {
  const [{ table, basket }, setQuery] = useQueryString();
  useEffect(() => {
    if (!table && !basket) return;
    const names = new Map(menu.dishes.map(dish => [dish.offer, dish.name]));
    state.change(basket ? (parseBasket(basket, names) ?? {}) : { handover: "table", table });
    setQuery({ table: undefined, basket: undefined });
  }, [table, basket]);
}

function GuestMenu({ menu, state }: { menu: Menu; state: BasketState }) {
  const provider = useProvider();
  useBasketFromAddress(menu, state);
  const quote = useQuote(quoteRequest(provider, state.basket, handoverOf(state.basket, menu.handovers)));
  const outside = withQuery(`/${provider.short_name ?? provider.id}/menu`, { basket: basketText(state.basket) });
  return (
    <Ordering
      {...{ menu, state, quote }}
      top={<HandoverChoice menu={menu} state={state} offered={menu.handovers} />}
      next={
        isEmbedded ? (
          <a class="button primary" href={outside} target="_blank" rel="noopener">
            {t("Continue in a new tab")}
          </a>
        ) : (
          <a class="button primary" href={businessUrl(provider, "/menu/checkout")}>
            {t("Go to checkout")}
          </a>
        )
      }
    />
  );
}

export default function MenuPage() {
  const provider = useProvider();
  const state = useBasket(`basket:${provider.id}`);
  const menu = useMenu(provider.id, state.basket.wanted_at);
  return (
    <Page
      title={t("Order from {name}", { name: provider.name })}
      subtitle={<a href={businessUrl(provider)}>{t("Address and opening hours")}</a>}
    >
      <Loaded query={menu}>{data => <GuestMenu menu={data} state={state} />}</Loaded>
    </Page>
  );
}

// The menu beside its basket. On a phone, the basket is a bar at the bottom of the screen that opens it.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Dialog } from "@/ui/dialog";
import { Empty } from "@/ui/page";
import { addLine, countOf, type BasketState, type QuoteQuery } from "./basket";
import { BasketLines } from "./basket-lines";
import { DishList } from "./dish-list";
import type { Menu } from "./menu";
import "./menu.css";

interface Props {
  menu: Menu;
  state: BasketState;
  quote: QuoteQuery;
  /** Above the dishes. */
  top?: ComponentChildren;
  /** The next step, below a basket that is not empty. */
  next: ComponentChildren;
}

export function Ordering({ menu, state, quote, top, next }: Props) {
  const [open, setOpen] = useState(false);
  const { lines } = state.basket;
  if (menu.dishes.length === 0 && lines.length === 0) return <Empty>{t("There is no menu yet.")}</Empty>;
  const basket = (
    <>
      <BasketLines state={state} quote={quote} />
      {lines.length > 0 && next}
    </>
  );
  return (
    <>
      <div class="with-side">
        <div class="stack">
          {top}
          <DishList dishes={menu.dishes} lines={lines} onAdd={line => state.change({ lines: addLine(lines, line) })} />
        </div>
        <section class="card stack menu-basket" aria-label={t("Basket")}>
          <h2>{t("Basket")}</h2>
          {!open && basket}
        </section>
      </div>
      {lines.length > 0 && (
        <div class="menu-basket-bar">
          <button type="button" class="primary wide" onClick={() => setOpen(true)}>
            <span>{t("View basket ({count})", { count: countOf(lines) })}</span>
            <span>{quote.data && money(quote.data.total_minor, quote.data.currency)}</span>
          </button>
        </div>
      )}
      {open && (
        <Dialog title={t("Basket")} onClose={() => setOpen(false)}>
          {basket}
        </Dialog>
      )}
    </>
  );
}

import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import type { Basket } from "../shared/basket";
import { quoteItems } from "../shared/quote";

/** Stays at the bottom of the screen. If the basket has no price, the checkout says why. */
export function BasketBar({ basket }: { basket: Basket }) {
  const provider = useProvider();
  const { data: quote } = useQuery(() => quoteItems(basket.items), [basket.items]);
  return (
    <section class="business-basket no-print" aria-label={t("Your selection")}>
      <div role="status">
        <small>{t("{count} selected", { count: basket.items.length })}</small>
        <div class="guest-price">{quote ? money(quote.total_minor, quote.currency) : "…"}</div>
      </div>
      <button class="quiet" onClick={() => basket.set([])}>
        {t("Clear")}
      </button>
      <a class="button primary" href={businessUrl(provider, "/book")}>
        {t("Continue")}
      </a>
    </section>
  );
}

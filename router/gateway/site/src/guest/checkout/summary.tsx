// The parts of the checkout's summary.
import { businessUrl, useProvider } from "@/api/provider";
import { loginUrl, useSession } from "@/api/session";
import type { Provider } from "@/api/types";
import { isEmbedded } from "@/app/embedded";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { payAfterApprovalText, payLaterText } from "../payment/bills";
import type { Expanded } from "../shared/items";
import { PriceLines } from "../shared/price-lines";
import type { Quote } from "../shared/quote";
import { Terms } from "../shared/terms";
import { CodeField } from "./code-field";

export function Summary({
  quote,
  providers,
  offers,
}: {
  quote: Quote;
  offers?: Expanded["offers"];
  providers: Provider[];
}) {
  const { cards, login } = useSession();
  const { mode, total_minor: total, prepay_minor: prepay, currency } = quote;
  if (mode === "waitlist")
    return (
      <p>
        {t(
          "When a place becomes free, we hold it for you and send you an e-mail. You then see the price, and decide. Waiting costs nothing.",
        )}
      </p>
    );
  return (
    <>
      <PriceLines
        offers={offers}
        zone={providers[0]?.zone}
        lines={quote.lines}
        total={total}
        tax={quote.tax_minor}
        currency={currency}
      />
      {quote.pay_later && (quote.deposit_minor || prepay) ? (
        <p class="notice info">{payAfterApprovalText(quote.deposit_minor || prepay, currency)}</p>
      ) : prepay > 0 ? (
        <p class="notice info">
          {t("You pay {amount} in the next step. We hold your booking meanwhile.", { amount: money(prepay, currency) })}
        </p>
      ) : (
        total > 0 && <p class="notice success">{payLaterText(providers)}</p>
      )}
      {prepay > 0 && !cards && !login && (
        <p class="notice warning">{t("Cards are not accepted online. Log in to pay from your wallet.")}</p>
      )}
      {mode === "request" && <p>{t("The business must approve your request. You will get its answer by e-mail.")}</p>}
      <Terms
        periods={quote.cancellation}
        lines={quote.lines}
        noShow={quote.no_show_minor}
        total={total}
        currency={currency}
        zone={providers[0]?.zone}
      />
    </>
  );
}

export function PromotionCode() {
  const [{ code = "" }, change] = useQueryString();
  return <CodeField code={code} onApply={next => change({ code: next })} />;
}

/** A framed page has no cookies, so a login needs a tab of its own. */
export function AccountLinks({ optional }: { optional?: boolean }) {
  const provider = useProvider();
  if (isEmbedded)
    return optional ? null : (
      <a class="button primary" href={businessUrl(provider).replace("/embed", "")} target="_blank">
        {t("Continue in a new tab")}
      </a>
    );
  if (optional)
    return (
      <p class="muted">
        {t("You do not need an account.")} <a href={loginUrl()}>{t("Log in if you have one")}</a>
      </p>
    );
  return (
    <>
      <a class="button primary" href={loginUrl()}>
        {t("Log in")}
      </a>
      <a class="button" href={loginUrl().replace("/login", "/register")}>
        {t("Create an account")}
      </a>
    </>
  );
}

import "./wallet.css";
import { read } from "@/api/client";
import { usePages, useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { formatTime, localZone } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Loaded, Page, PagedList } from "@/ui/page";
import { AccountTabs } from "./tabs";
import { TopUp } from "./top-up";

function describe({ other, amount_minor }: Schemas["LedgerEntry"]): string {
  if (other === "outside") return amount_minor > 0 ? t("Paid in") : t("Paid out");
  if (other === "card") return amount_minor > 0 ? t("Top-up by card") : t("Returned to your card");
  return amount_minor > 0 ? t("Refund") : t("Payment");
}

/** An entry names only its payment. */
function BookingLink({ id }: { id: string }) {
  const payment = useQuery(() => read("/v1/payments/{id}", { id, expand: ["provider"] }), [id]).data;
  if (!payment) return null;
  const { kind, about, provider = "", expanded } = payment;
  return (
    <a class="user-text" href={`/${kind === "order" ? "orders" : "bookings"}/${about}`}>
      {expanded?.providers?.[provider]?.name ?? t("What for?")}
    </a>
  );
}

function History({ owner }: { owner: string }) {
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/accounts/{owner}", { owner, page_size: 50, page_token });
      return { ...page, rows: page.entries.filter(({ kind }) => kind === "wallet") };
    },
    [owner],
  );
  return (
    <div class="card stack">
      <h2>{t("Transactions")}</h2>
      <PagedList pages={pages} empty={t("No transactions yet.")}>
        {entries => (
          <ul class="plain-list">
            {entries.map(entry => (
              <li class="wallet-entry" key={`${entry.currency} ${entry.number}`}>
                <span class="user-text">
                  {entry.note ?? describe(entry)}
                  <small>{formatTime(entry.at, localZone)}</small>
                </span>
                {entry.payment && entry.other !== "card" && <BookingLink id={entry.payment} />}
                <strong class={entry.amount_minor > 0 ? "number wallet-credit" : "number"}>
                  {entry.amount_minor > 0 && "+"}
                  {money(entry.amount_minor, entry.currency)}
                </strong>
              </li>
            ))}
          </ul>
        )}
      </PagedList>
    </div>
  );
}

export default function Wallet() {
  const { user: owner = "", cards } = useSession();
  const query = useQuery(() => read("/v1/accounts/{owner}", { owner, page_size: 1 }), [owner]);
  return (
    <Page title={t("Wallet")} subtitle={t("Pay for bookings and orders without a card.")} class="narrow">
      <AccountTabs />
      <Loaded query={query}>
        {({ accounts }) => {
          const wallets = accounts.filter(({ kind }) => kind === "wallet");
          const held = accounts.filter(({ kind, balance_minor }) => kind === "held" && balance_minor > 0);
          return (
            <div class="card stack">
              <h2>{t("Balance")}</h2>
              {wallets.length === 0 && <p>{t("Your wallet is empty.")}</p>}
              {wallets.map(({ currency, balance_minor }) => (
                <p class="wallet-balance" key={currency}>
                  {money(balance_minor, currency)}
                </p>
              ))}
              {held.map(({ currency, balance_minor }) => (
                <small key={currency}>
                  {t("A further {amount} is reserved for payments in progress.", {
                    amount: money(balance_minor, currency),
                  })}
                </small>
              ))}
              {cards ? (
                <TopUp owner={owner} currency={wallets[0]?.currency} />
              ) : (
                <p class="muted">{t("This site takes no cards. To add money, ask its operator.")}</p>
              )}
            </div>
          );
        }}
      </Loaded>
      <History owner={owner} />
    </Page>
  );
}

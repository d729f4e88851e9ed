// Where a business's card payments go, and what the operator holds for it.
import { useState } from "preact/hooks";
import { read, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { hasRole, useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { EnterMoney } from "@/admin/enter-money";
import { LostPayments } from "@/admin/lost-payments";
import { StuckPayments } from "@/admin/stuck-payments";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, Form } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { TextField } from "@/ui/fields";
import { Empty, Loaded, Table } from "@/ui/page";
import { Section } from "../parts/section";
import { SettingsPage } from "./frame";

const accountNames = (): Partial<Record<Schemas["Account"]["kind"], string>> => ({
  provider: t("Held for you by the operator"),
  direct: t("Paid into your own Stripe account"),
  desk: t("Taken at your desk"),
});

function AccountForm({ current }: { current?: string }) {
  const { id, name } = useProvider();
  const [account, setAccount] = useState(current ?? "");
  const set = async (next?: string) => {
    const title = next
      ? t("Send the card payments of {name} to {account}?", { name, account: next })
      : t("Send the card payments of {name} to the operator?", { name });
    if (await confirm({ title, text: t("This applies to new payments."), button: t("Change the account") }))
      await write("post", "/v1/providers/{id}/card-account", { id }, next ? { account: next } : { remove: true });
  };
  const remove = current && <ActionButton onClick={() => set()}>{t("Disconnect")}</ActionButton>;
  return (
    <Form onSubmit={() => set(account.trim())} submit={t("Connect account")} buttons={remove}>
      <TextField
        label={t("Stripe account")}
        hint={t("It must be connected to your Stripe platform. Only operators can set it.")}
        placeholder="acct_…"
        required
        value={account}
        onChange={setAccount}
      />
    </Form>
  );
}

export default function PaymentsPage() {
  const { id, name } = useProvider();
  const session = useSession();
  const isOperator = hasRole(session, "admin", "operator");
  const card = useQuery(() => read("/v1/providers/{id}/card-account", { id }), [id]);
  const statement = useQuery(() => read("/v1/accounts/{owner}", { owner: id, page_size: 1 }), [id]);
  return (
    <SettingsPage title={t("Card payments")}>
      <Section title={t("Where the money goes")}>
        {!session.cards && (
          <p class="notice warning">{t("This site takes no card payments. Ask its operator to set them up.")}</p>
        )}
        <Loaded query={card}>
          {({ account }) => (
            <>
              <p>
                {account
                  ? t("Card payments go straight to your Stripe account {account}.", { account })
                  : t(
                      "Card payments go to the operator of this site, who pays them out to you. To be paid directly, ask the operator to connect your own Stripe account.",
                    )}
              </p>
              {isOperator && <AccountForm key={account} current={account} />}
            </>
          )}
        </Loaded>
      </Section>
      <Section
        title={t("Balances")}
        action={isOperator && <EnterMoney owner={id} name={name} currency={statement.data?.accounts[0]?.currency} />}
      >
        <Loaded query={statement}>
          {({ accounts }) =>
            accounts.length === 0 ? (
              <Empty>{t("You have not been paid yet.")}</Empty>
            ) : (
              <Table label={t("Accounts")}>
                <tbody>
                  {accounts.map(({ kind, currency, balance_minor }) => (
                    <tr key={kind + currency}>
                      <th scope="row">{accountNames()[kind] ?? kind}</th>
                      <td class="number">{money(balance_minor, currency)}</td>
                    </tr>
                  ))}
                </tbody>
              </Table>
            )
          }
        </Loaded>
      </Section>
      <LostPayments provider={id} />
      <StuckPayments provider={id} />
    </SettingsPage>
  );
}

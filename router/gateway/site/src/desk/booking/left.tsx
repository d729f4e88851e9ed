// A business that has left a joint booking cannot read it any more, but still has its own bill.
import { write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Page } from "@/ui/page";
import { Folio, readBill } from "../money/folio";

export const returnText = () =>
  t("If you withdrew by mistake, ask the guest to choose you again on their booking's page.");

/** `wasOwn`: this page has shown the booking before. */
export function LeftOrMissing({ id, wasOwn }: { id: string; wasOwn: boolean }) {
  const provider = useProvider();
  const seesMoney = useSeesMoney();
  const { data, loading } = useQuery(async () => (seesMoney ? readBill(id, provider.id) : undefined), [id]);
  const bill = data?.bill.provider === provider.id ? data.bill : undefined;
  const waive = async () => {
    const title = t("Waive fees");
    if (await confirm({ title, text: t("This cannot be undone."), button: title, danger: true }))
      await write("post", "/v1/reservations/{id}/waive-fee", { id }, { provider: provider.id });
  };
  if (loading) return null;
  if (!bill && !wasOwn)
    return (
      <Page title={t("Booking not found")} class="narrow">
        <p>{t("{name} has no such booking, or no part in it any more.", { name: provider.name })}</p>
      </Page>
    );
  return (
    <Page
      title={t("You are no longer in this booking")}
      class="narrow"
      actions={bill && bill.owed_minor > 0 && <ActionButton onClick={waive}>{t("Waive fees")}</ActionButton>}
    >
      <p>{returnText()}</p>
      {bill && <Folio about={id} isCancelled />}
      <a href={staffUrl(provider, "/bookings")}>{t("Bookings")}</a>
    </Page>
  );
}

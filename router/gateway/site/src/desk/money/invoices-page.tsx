import "./folio.css";
import { read, readAll } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { usePages, useQuery } from "@/api/query";
import { useQueryString } from "@/lib/address";
import { addDays, isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { TextField } from "@/ui/fields";
import { Page, PagedList, Tabs } from "@/ui/page";
import { InvoiceList } from "./invoice-list";

function ToReplace() {
  const { id: provider, zone } = useProvider();
  const filter = { provider, to_replace: true, first_day: addDays(today(zone), -366) };
  const invoices = useQuery(() => readAll("/v1/invoices", filter, page => page.invoices), [filter]).data;
  return invoices?.length ? (
    <section class="card stack">
      <h2>{t("Invoices of the last year that are reversed and not yet replaced")}</h2>
      <InvoiceList invoices={invoices} />
    </section>
  ) : null;
}

export default function InvoicesPage() {
  const provider = useProvider();
  const [{ all, since = addDays(today(provider.zone), -30) }, change] = useQueryString();
  const filter = all ? { first_day: isDay(since) ? since : undefined } : { unpaid: true };
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/invoices", { provider: provider.id, ...filter, page_size: 50, page_token });
      return { rows: page.invoices, page_token: page.page_token };
    },
    [provider.id, filter],
  );
  const unpaidUrl = staffUrl(provider, "/invoices");
  const allUrl = `${unpaidUrl}?all=1`;
  return (
    <Page
      title={t("Invoices")}
      subtitle={t("To issue an invoice, open its booking.")}
      actions={
        all && (
          <TextField label={t("Issued since")} type="date" value={since} onChange={day => change({ since: day })} />
        )
      }
    >
      <Tabs
        label={t("Invoices")}
        tabs={[
          [unpaidUrl, t("Unpaid invoices")],
          [allUrl, t("All invoices")],
        ]}
        current={all ? allUrl : unpaidUrl}
      />
      {!all && <ToReplace />}
      <PagedList pages={pages} empty={all ? t("No invoice was issued since this day.") : t("No invoice is unpaid.")}>
        {invoices => (
          <div class="card">
            <InvoiceList invoices={invoices} />
          </div>
        )}
      </PagedList>
    </Page>
  );
}

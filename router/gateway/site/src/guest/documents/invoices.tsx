import { read } from "@/api/client";
import { usePages } from "@/api/query";
import { formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Page, PagedList } from "@/ui/page";
import { BookingTabs } from "../bookings/tabs";
import { dotted } from "../shared/items";
import { invoiceTitle } from "./paper";

export default function Invoices() {
  const pages = usePages(async page_token => {
    const page = await read("/v1/invoices", { page_size: 20, page_token });
    return { rows: page.invoices, page_token: page.page_token };
  }, []);
  return (
    <Page title={t("My bookings")} class="documents">
      <BookingTabs current="/invoices" />
      <PagedList pages={pages} empty={t("If you need an invoice, ask the business for one.")}>
        {invoices =>
          invoices.map(invoice => (
            <article key={`${invoice.provider} ${invoice.number}`} class="card row between guest-link-card">
              <div>
                <h2>
                  <a href={`/invoices/${invoice.provider}/${invoice.number}`}>{invoice.seller_name}</a>
                </h2>
                <p class="muted">{dotted(invoiceTitle(invoice), formatDay(invoice.day))}</p>
              </div>
              <strong>{money(invoice.total_minor, invoice.currency)}</strong>
            </article>
          ))
        }
      </PagedList>
    </Page>
  );
}

import { readFile } from "@/api/client";
import { useQuery } from "@/api/query";
import type { PageProps } from "@/app/routing";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";
import { isNotYours, NoAccess } from "../shared/no-access";
import { InvoiceSheets, PrintButton } from "./paper";

export default function InvoicePage({ provider, number }: PageProps<"provider" | "number">) {
  const params = { provider, number: Number(number) };
  const query = useQuery(
    async () => (await readFile("/v1/invoices/{provider}/{number}.html", params)).text(),
    [params],
  );
  if (isNotYours(query.error)) return <NoAccess />;
  return (
    <Page title={t("Invoices")} class="documents" actions={query.data && <PrintButton />}>
      <Loaded query={query}>{html => <InvoiceSheets html={html} />}</Loaded>
    </Page>
  );
}

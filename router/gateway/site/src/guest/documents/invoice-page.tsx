import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import type { PageProps } from "@/app/routing";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";
import { isNotYours, NoAccess } from "../shared/no-access";
import { Invoice, PrintButton } from "./paper";

export default function InvoicePage({ provider, number }: PageProps<"provider" | "number">) {
  const params = { provider, number: Number(number) };
  const query = useQuery(() => read("/v1/invoices/{provider}/{number}", params), [params]);
  if (isNotYours(query.error)) return <NoAccess />;
  return (
    <Page title={query.data?.seller_name ?? t("Invoices")} class="documents" actions={query.data && <PrintButton />}>
      <Loaded query={query}>{invoice => <Invoice invoice={invoice} />}</Loaded>
    </Page>
  );
}

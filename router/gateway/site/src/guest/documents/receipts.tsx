// The receipts and invoices of one booking or order, one to a printed page.
import { WithSavedKey } from "@/account/saved";
import { isRefusal, read, readAll, readFile } from "@/api/client";
import { useQuery } from "@/api/query";
import type { PageProps } from "@/app/routing";
import { t } from "@/lib/i18n";
import { Empty, Loaded, Page } from "@/ui/page";
import { readParts } from "../payment/bills";
import { isNotYours, NoAccess } from "../shared/no-access";
import { InvoiceSheets, PrintButton, Receipt } from "./paper";

async function readDocuments(whole: string) {
  // The address may also name a single payment, which has receipts but no bill.
  const bill = await read("/v1/bills/{about}", { about: whole }).catch((error: unknown) => {
    if (!isRefusal(error, "NO_BOOKING")) throw error;
  });
  const ids = [whole, ...(await readParts(bill?.parts)).map(part => part.bill.about)];
  const receiptsOf = (about: string) =>
    readAll("/v1/receipts/{about}", { about, expand: ["provider"] }, ({ receipts, expanded }) =>
      receipts.map(receipt => ({ receipt, zone: expanded?.providers?.[receipt.provider]?.zone })),
    );
  const [receipts, file] = await Promise.all([
    Promise.all(ids.map(receiptsOf)),
    bill && readFile("/v1/invoices.html", { about: whole }),
  ]);
  const html = await file?.text();
  return { receipts: receipts.flat(), invoices: html?.includes("<article") ? html : undefined };
}

function ReceiptList({ about }: PageProps<"about">) {
  const query = useQuery(() => readDocuments(about), [about]);
  if (isNotYours(query.error)) return <NoAccess />;
  const count = query.data ? query.data.receipts.length + (query.data.invoices ? 1 : 0) : 0;
  return (
    <Page title={t("Receipts and invoices")} class="documents" actions={count > 0 && <PrintButton />}>
      <Loaded query={query}>
        {({ receipts, invoices }) => (
          <>
            {count === 0 && <Empty>{t("You get a receipt here as soon as a payment is taken.")}</Empty>}
            {invoices && <InvoiceSheets html={invoices} />}
            {receipts.map(({ receipt, zone }) => (
              <Receipt key={`${receipt.provider} ${receipt.number}`} receipt={receipt} zone={zone} />
            ))}
            {!invoices && <p class="muted no-print">{t("If you need an invoice, ask the business for one.")}</p>}
          </>
        )}
      </Loaded>
    </Page>
  );
}

export default function Receipts({ about }: PageProps<"about">) {
  return (
    <WithSavedKey id={about}>
      <ReceiptList about={about} />
    </WithSavedKey>
  );
}

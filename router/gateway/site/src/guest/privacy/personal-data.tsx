// Exports and erases the personal data of one booking or order, for its guest and for the owner.
import { isRefusal, read, readAll, write } from "@/api/client";
import type { Order, Reservation, Schemas } from "@/api/types";
import { downloadJson } from "@/lib/download";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { toast } from "@/ui/toast";
import { AcceptedTerms } from "./accept";

export const erasureWarning = () =>
  t("Names, contact details and notes are removed for good. Amounts and invoices stay, as tax law requires.");

async function readMessages(about: string, provider?: string) {
  const found = await read("/v1/reservations/{id}/conversation", { id: about, provider }).catch((error: unknown) => {
    if (!isRefusal(error, "NO_RESERVATION", "UPGRADE_PENDING", "NO_SUCH_METHOD")) throw error;
  });
  const messages: Schemas["Message"][] = [];
  while (found?.conversation) {
    const after = messages.at(-1)?.number ?? 0;
    const page = await read("/v1/conversations/{id}/messages", { id: found.conversation, after, limit: 200 });
    if (page.messages.length === 0) break;
    messages.push(...page.messages);
  }
  return messages;
}

/** Every page of these bookings' exports. One may be gone with its business. */
async function readRelated(first: string[] = []) {
  const pages: Schemas["PrivacyExportReply"][] = [];
  const ids = new Set(first);
  for (const about of ids) {
    let from_message: number | undefined;
    do {
      const page = await read("/v1/personal-data/{about}", { about, from_message }).catch((error: unknown) => {
        if (!isRefusal(error, "NO_BOOKING")) throw error;
      });
      if (page) pages.push(page);
      page?.related?.forEach(id => ids.add(id));
      from_message = page?.next_message;
    } while (from_message);
  }
  return pages;
}

/** An owner names their `provider`. */
export async function readPersonalData(about: string, provider?: string) {
  const data = await read("/v1/personal-data/{about}", { about });
  const bill = await read("/v1/bills/{about}", { about });
  const messages = await readMessages(about, provider);
  const related = await readRelated(data.related);
  return {
    ...data,
    next_message: undefined,
    related,
    bill,
    messages,
    invoices: await readAll("/v1/invoices", { about }, page => page.invoices),
  };
}

export async function erasePersonalData(about: string) {
  const { parts = [], requests = [] } = await write("delete", "/v1/personal-data/{about}", { about });
  for (const part of parts) await erasePersonalData(part);
  for (const request of requests)
    await erasePersonalData(request).catch((error: unknown) => {
      if (!isRefusal(error, "NOT_ENDED") && !isRefusal(error, "NO_BOOKING")) throw error;
    });
}

export function PersonalData({ of: { id, accepted_terms } }: { of: Reservation | Order }) {
  const erase = async () => {
    if (
      !(await confirm({
        title: t("Erase my details"),
        text: erasureWarning(),
        button: t("Erase for good"),
        danger: true,
      }))
    )
      return;
    await erasePersonalData(id);
    toast(t("The details are erased."));
  };
  return (
    <div class="row no-print">
      <AcceptedTerms terms={accepted_terms} />
      <ActionButton class="quiet small" onClick={async () => downloadJson(await readPersonalData(id), id)}>
        {t("Download my data")}
      </ActionButton>
      <ActionButton class="quiet small" onClick={erase}>
        {t("Erase my details")}
      </ActionButton>
    </div>
  );
}

// The secret address at which a portal or a calendar program reads a calendar.
import { apiUrl, write } from "@/api/client";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Field } from "@/ui/fields";
import { Badge } from "@/ui/page";
import { toast } from "@/ui/toast";
import { useLinkStopped } from "../parts/link";

export type Calendar = Schemas["Calendar"];

export const newKey = () =>
  Array.from(crypto.getRandomValues(new Uint8Array(20)), byte => byte.toString(16).padStart(2, "0")).join("");

const addressOf = (id: string, key: string) =>
  location.origin + apiUrl("/v1/calendars/{id}/export/{key}.ics", { id, key });

const unknownMaker = () =>
  t("The maker of this link is unknown, so it keeps working when they leave. If in doubt, replace it.");

export function ExportAddress({ calendar, label }: { calendar: Calendar; label: string }) {
  const { id, key } = calendar;
  const hasMaker = Boolean(key && (calendar.maker ?? calendar.member));
  const stopped = useLinkStopped(id, hasMaker);
  const renew = () => write("patch", "/v1/calendars/{id}", { id }, { key: newKey() });
  if (!key)
    return (
      <div>
        <ActionButton onClick={renew}>{t("Create an export link")}</ActionButton>
      </div>
    );
  const address = addressOf(id, key);
  async function copy() {
    if (!window.isSecureContext) return toast(t("Select the link and copy it with the keyboard."));
    await navigator.clipboard.writeText(address);
    toast(t("The link is copied."));
  }
  async function replace() {
    const text = t("The present link stops working at once. Enter the new one wherever you use it.");
    if (await confirm({ title: t("Replace the link?"), text, button: t("Replace the link"), danger: true }))
      await renew();
  }
  return (
    <div class="calendar-address">
      <Field label={label} hint={hasMaker ? undefined : unknownMaker()}>
        {control => <input {...control} readOnly value={address} onFocus={event => event.currentTarget.select()} />}
      </Field>
      <div class="row">
        {!stopped && <ActionButton onClick={copy}>{t("Copy")}</ActionButton>}
        {!(stopped && calendar.member) && <ActionButton onClick={replace}>{t("Replace")}</ActionButton>}
        {stopped && <Badge tone="warning">{t("Stopped: its maker has lost access")}</Badge>}
      </div>
    </div>
  );
}

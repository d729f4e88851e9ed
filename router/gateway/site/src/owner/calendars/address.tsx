// The secret address at which a portal or a calendar program reads a calendar.
import { apiUrl, write } from "@/api/client";
import type { Schemas } from "@/api/types";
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

const unknownMaker = "The maker of this link is unknown, so it keeps working when they leave. If in doubt, replace it.";

export function ExportAddress({ calendar, label }: { calendar: Calendar; label: string }) {
  const { id, key } = calendar;
  const hasMaker = Boolean(key && (calendar.maker ?? calendar.member));
  const stopped = useLinkStopped(id, hasMaker);
  const renew = () => write("patch", "/v1/calendars/{id}", { id }, { key: newKey() });
  if (!key)
    return (
      <div>
        <ActionButton onClick={renew}>Create an export link</ActionButton>
      </div>
    );
  const address = addressOf(id, key);
  async function copy() {
    if (!window.isSecureContext) return toast("Select the link and copy it with the keyboard.");
    await navigator.clipboard.writeText(address);
    toast("The link is copied.");
  }
  async function replace() {
    const text = "The present link stops working at once. Enter the new one wherever you use it.";
    if (await confirm({ title: "Replace the link?", text, button: "Replace the link", danger: true })) await renew();
  }
  return (
    <div class="calendar-address">
      <Field label={label} hint={hasMaker ? undefined : unknownMaker}>
        {control => <input {...control} readOnly value={address} onFocus={event => event.currentTarget.select()} />}
      </Field>
      <div class="row">
        {!stopped && <ActionButton onClick={copy}>Copy</ActionButton>}
        {!(stopped && calendar.member) && <ActionButton onClick={replace}>Replace</ActionButton>}
        {stopped && <Badge tone="warning">Stopped: its maker has lost access</Badge>}
      </div>
    </div>
  );
}

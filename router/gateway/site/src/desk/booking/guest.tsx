// Who is coming, their note, and the desk's own note, which is in the provider's metadata.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { AcceptedTerms } from "@/guest/privacy/accept";
import { withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { hasBand, type Booking } from "../shared/bookings";
import type { TaskProps } from "./check-out";
import { useEditGuard } from "./edit-guard";

function EditGuest({ booking: { id, version, contact, metadata }, onClose }: TaskProps) {
  const present = {
    name: contact?.name ?? "",
    telephone: contact?.telephone ?? "",
    email: contact?.email ?? "",
    venue: contact?.venue ?? "",
    start_time: contact?.start_time ?? "",
    note: metadata?.desk_note ?? "",
  };
  const [before] = useState(present);
  const guard = useEditGuard(present);
  const { kind } = useProvider();
  const { draft, bind } = useDraft(before);
  // Only what was edited is sent: the desk of a joint booking may keep a note, but not change the contact.
  const edited = (name: keyof typeof before) => (draft[name] === before[name] ? undefined : draft[name].trim());
  const save = async () => {
    guard((Object.keys(before) as (keyof typeof before)[]).filter(name => edited(name) !== undefined));
    const changes = {
      name: edited("name"),
      telephone: edited("telephone"),
      email: edited("email"),
      venue: edited("venue"),
      start_time: edited("start_time"),
    };
    const note = edited("note");
    const body = {
      version,
      contact: Object.values(changes).some(text => text !== undefined) ? changes : undefined,
      metadata: note === undefined ? undefined : { desk_note: note || null },
    };
    if (body.contact ?? body.metadata) await write("patch", "/v1/reservations/{id}", { id }, body);
    onClose();
  };
  return (
    <Dialog title={t("Edit the guest")} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save")}>
        <TextField label={t("Name")} maxLength={120} autocomplete="off" {...bind("name")} />
        <TextField label={t("Telephone")} type="tel" maxLength={40} autocomplete="off" {...bind("telephone")} />
        <TextField label={t("E-mail")} type="email" autocomplete="off" {...bind("email")} />
        {kind === "band" && (
          <>
            <TextField label={t("Venue")} maxLength={200} {...bind("venue")} />
            <TextField label={t("Start time")} maxLength={40} {...bind("start_time")} />
          </>
        )}
        <TextField
          label={t("Desk note")}
          hint={t("It is not shown to the guest.")}
          rows={3}
          maxLength={500}
          {...bind("note")}
        />
      </Form>
    </Dialog>
  );
}

export function Guest({ booking }: { booking: Booking }) {
  const provider = useProvider();
  const [editing, setEditing] = useState(false);
  const { contact: { name, telephone, email = booking.email } = {}, note, metadata } = booking;
  const { id, whole, state, stage, items, own } = booking;
  // Of a joint booking, only the first business sends the confirmation. An imported booking has none.
  const mayResend =
    email && !booking.imported && !whole && own[0] === items[0] && (state === "confirmed" || stage === "requested");
  const resend = async () => {
    await write("patch", "/v1/reservations/{id}", { id }, { resend: true });
    toast(t("The link is on its way to {email}.", { email }));
  };
  const facts = [
    [t("Name"), name],
    [t("Telephone"), telephone && <a href={`tel:${telephone.replace(/[^\d+]/g, "")}`}>{telephone}</a>],
    [t("E-mail"), email && <a href={`mailto:${encodeURIComponent(email).replace("%40", "@")}`}>{email}</a>],
    [t("Venue"), booking.contact?.venue],
    [t("Start time"), hasBand(booking) ? booking.contact?.start_time : undefined],
    [t("Note"), note],
    [t("Desk note"), metadata?.desk_note],
  ] as const;
  return (
    <section class="card stack" aria-label={t("Guest")}>
      <h2>{t("Guest")}</h2>
      <dl class="desk-facts">
        {facts
          .filter(([, value]) => value)
          .flatMap(([title, value]) => [
            <dt key={title}>{title}</dt>,
            <dd key={`${title} value`} class="user-text">
              {value}
            </dd>,
          ])}
      </dl>
      <AcceptedTerms terms={booking.accepted_terms} />
      <div class="row no-print">
        <button onClick={() => setEditing(true)}>{t("Edit guest")}</button>
        {mayResend && <ActionButton onClick={resend}>{t("Resend the link")}</ActionButton>}
        <a class="button" href={withQuery(staffUrl(provider, "/new"), { again: booking.id })}>
          {t("Book again")}
        </a>
      </div>
      {editing && <EditGuest booking={booking} onClose={() => setEditing(false)} />}
    </section>
  );
}

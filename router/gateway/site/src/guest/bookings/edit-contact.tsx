// The guest corrects who is coming and how to reach them.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { isMailLink } from "@/api/guest-key";
import { isSameAddress } from "@/api/own-address";
import type { Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";

function ContactDialog({ booking: { id, contact }, onClose }: { booking: Reservation; onClose: () => void }) {
  const [before] = useState({
    name: contact?.name ?? "",
    email: contact?.email ?? "",
    telephone: contact?.telephone ?? "",
  });
  const { draft, bind } = useDraft(before);
  const edited = (name: keyof typeof before) => (draft[name] === before[name] ? undefined : draft[name].trim());
  const save = async () => {
    const email = isSameAddress(draft.email, before.email) ? undefined : edited("email");
    const question = {
      title: t("Is {email} correct?", { email: draft.email }),
      text: t(
        "This page and your earlier links will stop working. Mails to the new address have a new link. If none arrives, contact the business.",
      ),
      button: t("Change the address"),
    };
    if (email && isMailLink() && !(await confirm(question))) return;
    const changes = { name: edited("name"), email, telephone: edited("telephone") };
    await write("patch", "/v1/reservations/{id}", { id }, { contact: changes });
    toast(t("Your details are saved."));
    onClose();
  };
  return (
    <Dialog title={t("Edit contact details")} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save")}>
        <TextField label={t("Name")} required maxLength={120} autocomplete="name" {...bind("name")} />
        <TextField
          label={t("E-mail")}
          type="email"
          required={before.email !== ""}
          maxLength={254}
          autocomplete="email"
          {...bind("email")}
        />
        <TextField label={t("Telephone")} type="tel" maxLength={40} autocomplete="tel" {...bind("telephone")} />
      </Form>
    </Dialog>
  );
}

export function EditContact({ booking }: { booking: Reservation }) {
  const [open, setOpen] = useState(false);
  return (
    <div class="no-print">
      <button class="quiet small" onClick={() => setOpen(true)}>
        {t("Edit contact details")}
      </button>
      {open && <ContactDialog booking={booking} onClose={() => setOpen(false)} />}
    </div>
  );
}

// Who is booking or ordering. What was typed lasts for this visit only; the profile fills in the rest.
import { read, write } from "@/api/client";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { language, t } from "@/lib/i18n";
import { useStored, visitor } from "@/lib/storage";
import { TextField } from "@/ui/fields";

type Details = Pick<Schemas["Contact"], "name" | "email" | "telephone">;

export interface ContactForm {
  details: Details;
  change: (changes: Details) => void;
  /** For the request, with the page's language, in which the guest then gets their mails. */
  contact: Schemas["Contact"];
  /** Call it after booking. Present if the user's profile has no telephone number yet. */
  keepTelephone?: () => void;
}

/** Fills in the fields of the next checkout. */
export const prefillContact = ({ name, email, telephone }: Details = {}) =>
  visitor.set("contact", JSON.stringify({ name, email, telephone }));

/** const form = useContact(); show <ContactFields form={form} />, and send form.contact. */
export function useContact(): ContactForm {
  const { login } = useSession();
  const [typed, setTyped] = useStored<Details>("contact", {}, visitor);
  const { data: stored } = useQuery(
    async () => (login ? read("/v1/users/{login}/profile", { login }) : undefined),
    [login],
  );
  const profile = stored?.profile;
  const details = { name: profile?.name, email: profile?.email, telephone: profile?.telephone, ...typed };
  const given = (text?: string) => text?.trim() || undefined;
  const keepTelephone = () => {
    const telephone = given(details.telephone);
    const body = { profile: { ...profile, telephone }, version: stored?.version };
    // The booking stands even if this fails.
    if (login && telephone) write("put", "/v1/users/{login}/profile", { login }, body).catch(() => {});
  };
  return {
    details,
    keepTelephone: profile && !profile.telephone ? keepTelephone : undefined,
    change: changes => setTyped({ ...typed, ...changes }),
    contact: {
      name: given(details.name),
      email: given(details.email),
      telephone: given(details.telephone),
      language: language(),
    },
  };
}

export function ContactFields({ form, needsTelephone }: { form: ContactForm; needsTelephone?: boolean }) {
  const bind = (name: keyof Details) => ({
    value: form.details[name],
    onChange: (value: string) => form.change({ [name]: value }),
  });
  return (
    <>
      <TextField label={t("Name")} required autocomplete="name" maxLength={120} {...bind("name")} />
      <TextField
        label={t("E-mail")}
        hint={t("Your confirmation goes to this address.")}
        type="email"
        required
        autocomplete="email"
        maxLength={254}
        {...bind("email")}
      />
      <TextField
        label={t("Telephone")}
        hint={form.keepTelephone && t("Your account keeps it for next time.")}
        type="tel"
        required={needsTelephone}
        autocomplete="tel"
        maxLength={40}
        {...bind("telephone")}
      />
    </>
  );
}

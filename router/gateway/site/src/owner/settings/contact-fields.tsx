// The fields that the guided setup and the settings share.
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { TextField, useDraft } from "@/ui/fields";
import { pick } from "../parts/patch";

export const useContactDraft = (provider: Provider) =>
  useDraft(pick(provider, "description", "address", "telephone", "email"));

export const ContactFields = ({ bind }: Pick<ReturnType<typeof useContactDraft>, "bind">) => (
  <>
    <TextField
      label={t("Description ## for guests")}
      hint={t("Two or three sentences for guests.")}
      rows={3}
      maxLength={2000}
      {...bind("description")}
    />
    <TextField label={t("Street address")} maxLength={300} {...bind("address")} />
    <div class="columns">
      <TextField label={t("Telephone")} type="tel" maxLength={40} {...bind("telephone")} />
      <TextField
        label={t("E-mail")}
        type="email"
        hint={t("It is public, and gets your notifications.")}
        maxLength={254}
        {...bind("email")}
      />
    </div>
  </>
);

export const ShortNameField = ({ value = "", onChange }: { value?: string; onChange: (name: string) => void }) => (
  <TextField
    label={t("Short name")}
    hint={t("Letters, digits and hyphens. Your page: {url}", { url: `${location.origin}/${value || "…"}` })}
    required
    minLength={3}
    maxLength={40}
    value={value}
    onChange={onChange}
  />
);

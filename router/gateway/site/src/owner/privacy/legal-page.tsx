// The logo and the legal texts that appear on the business's pages and in its mails.
import { read, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { ActionButton, ErrorMessage, useAction } from "@/ui/action";
import { Field, TextField, useDraft } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { FormSection, Section } from "../parts/section";
import { scaleDown } from "../photos/scale";
import { SettingsPage } from "../settings/frame";

const LOGO_SIDE_MAX = 480;

function Logo() {
  const { id, logo } = useProvider();
  const { busy, error, run } = useAction();
  const remove = async () => logo && write("delete", "/v1/photos/{id}", { id: logo.id });
  const upload = async (input: HTMLInputElement) => {
    const file = input.files?.[0];
    if (!file) return;
    input.value = "";
    const photo = await write("post", "/v1/providers/{id}/photos", { id }, await scaleDown(file, LOGO_SIDE_MAX));
    await write("patch", "/v1/photos/{id}", { id: photo.id }, { logo: true });
    await remove();
  };
  return (
    <Section title={t("Logo")}>
      {logo && (
        <div class="row">
          <img class="brand-logo" src={`/v1/photos/${logo.id}`} alt={t("Logo")} />
          <ActionButton class="small" onClick={remove}>
            {t("Remove")}
          </ActionButton>
        </div>
      )}
      <Field label={t("Upload a logo")} disabled={busy}>
        {control => (
          <input
            {...control}
            type="file"
            accept="image/*"
            onChange={({ currentTarget }) => void run(() => upload(currentTarget))}
          />
        )}
      </Field>
      <ErrorMessage error={error} />
    </Section>
  );
}

function Texts({ texts: { imprint, conditions, privacy_notice } }: { texts: Schemas["LegalTexts"] }) {
  const { id } = useProvider();
  const { draft, bind } = useDraft({ imprint, conditions, privacy_notice });
  return (
    <FormSection
      title={t("Legal texts")}
      help={t("Guests accept the terms when they book. A booking keeps the revision that was accepted.")}
      onSave={() => write("put", "/v1/providers/{id}/legal", { id }, draft)}
    >
      <TextField label={t("Imprint")} rows={4} {...bind("imprint")} />
      <TextField label={t("Terms and conditions")} rows={8} {...bind("conditions")} />
      <TextField label={t("Privacy notice")} rows={8} {...bind("privacy_notice")} />
    </FormSection>
  );
}

export default function LegalPage() {
  const { id } = useProvider();
  const query = useQuery(() => read("/v1/providers/{id}/legal", { id }), [id]);
  return (
    <SettingsPage title={t("Logo and legal texts")}>
      <Logo />
      <Loaded query={query}>{texts => <Texts texts={texts} />}</Loaded>
    </SettingsPage>
  );
}

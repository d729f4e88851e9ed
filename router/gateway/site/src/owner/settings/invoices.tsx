import { read, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Body, Result } from "@/api/types";
import { methodName } from "@/desk/money/methods";
import { t } from "@/lib/i18n";
import { ActionButton, ErrorMessage, useAction } from "@/ui/action";
import { CountryField } from "@/ui/country-field";
import { Field, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { nounOf } from "../parts/nouns";
import { pick } from "../parts/patch";
import { Advanced, FormSection, Rows, Section } from "../parts/section";
import { SettingsPage } from "./frame";

const path = "/v1/providers/{id}/invoice-settings";
const LOGO_BYTES_MAX = 32768;

type Settings = Result<"get", typeof path>;
type Rule = NonNullable<Settings["accounts"]>[number];

const save = ({ id }: Settings, changes: Body<"post", typeof path>) => write("post", path, { id }, changes);

function Details({ settings }: { settings: Settings }) {
  const { draft, bind } = useDraft({
    ...pick(settings, "legal_name", "country", "tax_currency", "number_prefix", "number_digits"),
    ...pick(settings, "payment_days", "iban", "bic", "exemption_note", "footer"),
  });
  const capitals = (name: "iban" | "bic" | "tax_currency") => ({
    value: draft[name],
    onChange: (text: string) => bind(name).onChange(text.toUpperCase()),
  });
  const { number_digits = 1, payment_days = 0 } = draft;
  return (
    <FormSection
      title={t("Invoices")}
      help={t("This applies to new invoices. Your address and VAT number are under Details.")}
      onSave={() => save(settings, { ...draft, number_digits, payment_days })}
    >
      <div class="owner-fields">
        <TextField label={t("Legal name")} maxLength={120} {...bind("legal_name")} />
        <CountryField {...bind("country")} />
        <NumberField label={t("Days to pay")} max={365} {...bind("payment_days")} />
      </div>
      <div class="columns">
        <TextField label={t("IBAN")} maxLength={42} {...capitals("iban")} />
        <TextField label={t("BIC")} maxLength={11} {...capitals("bic")} />
      </div>
      <Advanced about={t("invoice numbers, VAT, footer")}>
        <div class="owner-fields">
          {" "}
          <TextField
            label={t("Currency of your VAT return")}
            hint={t("Only if you also sell in another.")}
            minLength={3}
            maxLength={3}
            {...capitals("tax_currency")}
          />
          <TextField
            label={t("Text before the number")}
            hint={t("For example: {example}", { example: "INV-{year}-" })}
            maxLength={24}
            {...bind("number_prefix")}
          />
          <NumberField label={t("Digits of the number")} min={1} max={12} {...bind("number_digits")} />
        </div>
        <TextField label={t("Reason for 0% VAT")} maxLength={200} {...bind("exemption_note")} />
        <TextField
          label={t("Footer")}
          hint={t("Such as your company register, or a bank account without an IBAN.")}
          rows={2}
          maxLength={500}
          {...bind("footer")}
        />
      </Advanced>
    </FormSection>
  );
}

/** The picture as the API takes it, made small enough. */
async function encodeLogo(file: File): Promise<string> {
  const picture = await createImageBitmap(file).catch(() => {
    throw new InputError(t("Choose a PNG, JPEG or WebP picture."));
  });
  for (let scale = Math.min(1, 800 / picture.width, 240 / picture.height); ; scale *= 0.85) {
    const canvas = new OffscreenCanvas(Math.ceil(picture.width * scale), Math.ceil(picture.height * scale));
    canvas.getContext("2d")?.drawImage(picture, 0, 0, canvas.width, canvas.height);
    const bytes = new Uint8Array(await (await canvas.convertToBlob()).arrayBuffer());
    if (bytes.length <= LOGO_BYTES_MAX)
      return `hex:${Array.from(bytes, byte => byte.toString(16).padStart(2, "0")).join("")}`;
  }
}

function Logo({ settings }: { settings: Settings }) {
  const { run, error } = useAction();
  const upload = (file?: File) => file && run(async () => save(settings, { logo: await encodeLogo(file) }));
  return (
    <Section title={t("Logo on invoices")}>
      {settings.logo && (
        <div class="row">
          <img
            alt={t("Logo on invoices")}
            height={60}
            src={`data:image/png,${settings.logo.slice("hex:".length).replace(/../g, "%$&")}`}
          />
          <ActionButton onClick={() => save(settings, { logo: "" })}>{t("Remove")}</ActionButton>
        </div>
      )}
      <Field label={t("Picture file")}>
        {control => (
          <input
            {...control}
            type="file"
            accept="image/png,image/jpeg,image/webp"
            onChange={event => void upload(event.currentTarget.files?.[0])}
          />
        )}
      </Field>
      <ErrorMessage error={error} />
    </Section>
  );
}

const kinds = (): (readonly [NonNullable<Rule["kind"]> | "", string])[] => [
  ["", t("Any sale")],
  ["item", t("What you sell")],
  ["extra", t("Extras and tips")],
  ["charge", t("Posted charges")],
  ["discount", t("Discount")],
  ["delivery", t("Delivery")],
  ["fee", t("Cancellation and no-show fees")],
  ["goodwill", t("Goodwill refunds")],
  ...(["cash", "terminal", "transfer", "imported"] as const).map(
    tender => [tender, methodName({ way: "desk", tender })] as const,
  ),
  ...(["card", "wallet"] as const).map(way => [way, methodName({ way })] as const),
];

function Accounts({ settings }: { settings: Settings }) {
  const { draft, bind } = useDraft({ accounts: settings.accounts ?? [] });
  return (
    <FormSection
      title={t("Account numbers")}
      help={t(
        "For the export of accounting lines under Reports. Each line gets the account that describes it most exactly.",
      )}
      onSave={() => save(settings, draft)}
    >
      <Rows<Rule>
        noun={nounOf(t("ledger account|ledger accounts"))}
        rows={draft.accounts}
        onChange={bind("accounts").onChange}
        blank={{ account: "" }}
        max={64}
      >
        {(rule, change) => (
          <>
            <TextField
              label={t("Account number")}
              required
              maxLength={20}
              value={rule.account}
              onChange={account => change({ account })}
            />
            <SelectField
              label={t("Used for")}
              options={kinds()}
              value={rule.kind ?? ""}
              onChange={kind => change({ kind: kind || undefined })}
            />
            <NumberField
              label={t("Only at VAT (%)")}
              max={100}
              step={0.01}
              value={rule.tax_rate && rule.tax_rate / 100}
              onChange={rate => change({ tax_rate: rate && Math.round(rate * 100) })}
            />
            <TextField
              label={t("Only with the name")}
              maxLength={240}
              value={rule.name}
              onChange={name => change({ name: name || undefined })}
            />
          </>
        )}
      </Rows>
    </FormSection>
  );
}

export default function InvoiceSettingsPage() {
  const { id } = useProvider();
  const query = useQuery(() => read(path, { id }), [id]);
  return (
    <SettingsPage title={t("Invoices and accounts")}>
      <Loaded query={query}>
        {settings => (
          <>
            <Details settings={settings} />
            <Logo settings={settings} />
            <Advanced about={t("account numbers")} open={Boolean(settings.accounts?.length)}>
              <Accounts settings={settings} />
            </Advanced>
          </>
        )}
      </Loaded>
    </SettingsPage>
  );
}

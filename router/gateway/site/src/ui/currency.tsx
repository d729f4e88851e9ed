import { locale, t } from "@/lib/i18n";
import { SelectField } from "./fields";

const byRegion: Partial<Record<string, string>> = {
  AU: "AUD",
  CA: "CAD",
  CH: "CHF",
  GB: "GBP",
  IN: "INR",
  JP: "JPY",
  MX: "MXN",
  NZ: "NZD",
  US: "USD",
};

const byZone: [RegExp, string][] = [
  [/^Europe\/London$/, "GBP"],
  [/^Europe\/Zurich$/, "CHF"],
  [/^Europe\//, "EUR"],
  [/^Australia\//, "AUD"],
];

/** Only the first choice of a field that the user can change. A business's zone says more than a browser's language. */
export const likelyCurrency = (zone = "") =>
  byZone.find(([pattern]) => pattern.test(zone))?.[1] ??
  byRegion[new Intl.Locale(navigator.language).maximize().region ?? ""] ??
  "EUR";

export function CurrencyField(props: { value: string | undefined; onChange: (currency: string) => void }) {
  const names = new Intl.DisplayNames(locale(), { type: "currency" });
  const codes = [...new Set([props.value ?? "EUR", ...Intl.supportedValuesOf("currency")])].sort();
  const options = codes.map(code => [code, `${code} – ${names.of(code) ?? code}`] as const);
  return <SelectField label={t("Currency")} options={options} {...props} />;
}

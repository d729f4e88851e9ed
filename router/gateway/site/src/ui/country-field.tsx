import { locale, t } from "@/lib/i18n";
import { TextField } from "./fields";

/** The two letters of a country. It shows which country they mean. */
export function CountryField({
  value = "",
  onChange,
}: {
  value: string | undefined;
  onChange: (code: string) => void;
}) {
  const name = /^[A-Z]{2}$/.test(value)
    ? new Intl.DisplayNames(locale(), { type: "region", fallback: "none" }).of(value)
    : undefined;
  return (
    <TextField
      label={t("Country code")}
      hint={name ?? t("Two letters, such as DE.")}
      minLength={2}
      maxLength={2}
      value={value}
      onChange={code => onChange(code.toUpperCase())}
    />
  );
}

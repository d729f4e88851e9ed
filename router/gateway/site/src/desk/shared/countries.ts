// Countries by their codes in ISO 3166-1, with the names that the browser has for them.
import { locale } from "@/lib/i18n";

const LETTERS = [..."ABCDEFGHIJKLMNOPQRSTUVWXYZ"];
const NO_COUNTRIES = ["EU", "EZ", "QO", "UN", "XA", "XB", "ZZ"];

const names = () => new Intl.DisplayNames(locale(), { type: "region", fallback: "none" });

export const countryName = (code: string | undefined) => code && (names().of(code) ?? code);

/** Pairs of a code and a name. Codes that have been replaced, such as DD, are left out. */
export function countries(): [string, string][] {
  const all = names();
  return LETTERS.flatMap(first => LETTERS.map(second => first + second))
    .map((code): [string, string] => [code, all.of(code) ?? ""])
    .filter(([code, name]) => name && !NO_COUNTRIES.includes(code) && new Intl.Locale(`und-${code}`).region === code)
    .sort((a, b) => a[1].localeCompare(b[1], locale()));
}

// Amounts are whole numbers of a currency's smallest unit.
import { locale } from "./i18n";

const listed = (name: string) =>
  document.querySelector<HTMLMetaElement>(`meta[name="${name}"]`)?.content.split(" ") ?? [];
const withoutDecimals = listed("currencies-0-decimals");
const withThreeDecimals = listed("currencies-3-decimals");

/** By ISO 4217, as the gateway lists it in the page. Browsers differ from that for HUF, IDR and others. */
export const decimalsOf = (currency: string) =>
  withoutDecimals.includes(currency) ? 0 : withThreeDecimals.includes(currency) ? 3 : 2;

const formats = new Map<string, Intl.NumberFormat>();

export function money(minor: number, currency: string | undefined): string {
  const decimals = decimalsOf(currency ?? "");
  const name = `${locale()} ${currency}`;
  const style = /^[A-Z]{3}$/i.test(currency ?? "") ? ({ style: "currency", currency } as const) : {};
  const format =
    formats.get(name) ??
    new Intl.NumberFormat(locale(), { ...style, minimumFractionDigits: decimals, maximumFractionDigits: decimals });
  formats.set(name, format);
  return format.format(minor / 10 ** decimals);
}

/** An amount without its currency: 950 is "9.50". */
export const amountText = (minor: number, currency: string) =>
  (minor / 10 ** decimalsOf(currency)).toFixed(decimalsOf(currency));

/** The same with the language's decimal mark, unless parseAmount would find a comma ambiguous. */
export const localAmountText = (minor: number, currency: string) =>
  decimalsOf(currency) === 2
    ? amountText(minor, currency).replace(".", (0.5).toLocaleString(locale()).charAt(1))
    : amountText(minor, currency);

/**
 * Reads what a person typed: "1250", "1,250", "1.250,50", "9,5". A mark before three digits separates thousands,
 * except that in a currency with three decimals the last dot is the decimal mark and a lone comma is ambiguous.
 * Returns undefined for anything that is not clearly an amount.
 */
export function parseAmount(text: string, currency: string): number | undefined {
  const decimals = decimalsOf(currency);
  const typed = text.trim();
  if (decimals === 3 && /^\d{1,3},\d{3}$/.test(typed)) return undefined;
  const pattern = decimals === 3 ? /^(.+?)(?:([.,])(\d{1,3}))?$/ : /^(.+?)(?:([.,])(\d{1,2}))?$/;
  const [, whole = "", mark, fraction = ""] = pattern.exec(typed) ?? [];
  const isWhole = /^\d+$/.test(whole) || /^[1-9]\d{0,2}([.,'\s])\d{3}(\1\d{3})*$/.test(whole);
  if (!isWhole || (mark && whole.includes(mark)) || fraction.length > decimals) return undefined;
  const minor = Number(whole.replace(/\D/g, "") + fraction.padEnd(decimals, "0"));
  return Number.isSafeInteger(minor) ? minor : undefined;
}

// Translation. A message is English text in ICU syntax, and translations.json in the same folder translates it.
import { IntlMessageFormat } from "intl-messageformat";
import { preferences } from "./storage";

export const languages = { en: "English", de: "Deutsch", fr: "Français", es: "Español" };
export type Language = keyof typeof languages;

const isLanguage = (code: string | null | undefined): code is Language => Object.hasOwn(languages, code ?? "");

let chosen: Language = "en";
let catalogue: Record<string, string> = {};
let hasStaffTexts = false;
const formats = new Map<string, IntlMessageFormat>();

export const isStaffPage = () => /^\/(staff|admin|setup|business|courier|help)(\/|$)/.test(location.pathname);

/** The administrators' pages are in English, including the parts that they share with other pages. */
export const isEnglishPage = () => /^\/(admin|help)(\/|$)/.test(location.pathname);

export const language = (): Language => (isEnglishPage() ? "en" : chosen);

/** The locale for dates and numbers: the browser's own if it is of the page's language. */
export const locale = () =>
  navigator.languages.find(tag => tag.startsWith(language())) ?? (language() === "en" ? "en-GB" : language());

/**
 * `message` must be a string literal, so that the build can check its translations. Where the same English words have
 * two meanings, a note that is not shown tells them apart: "Free ## of charge".
 */
export function t(message: string, values?: Record<string, string | number | null | undefined>): string {
  const text = (language() !== "en" && catalogue[message]) || message.replace(/ ## .*/, "");
  if (!values) return text;
  const name = `${locale()} ${text}`;
  const format = formats.get(name) ?? new IntlMessageFormat(text, locale(), undefined, { ignoreTag: true });
  formats.set(name, format);
  return String(format.format(values));
}

/** Joins the sentences that apply. */
export const sentences = (...all: (string | false | 0 | undefined)[]) => all.filter(Boolean).join(" ");

export async function loadLanguage(next: Language) {
  const withStaff = hasStaffTexts || isStaffPage();
  const url = CATALOGUES[`${next}-${withStaff ? "all" : "guest"}`];
  catalogue = url ? ((await (await fetch(url)).json()) as Record<string, string>) : {};
  chosen = next;
  hasStaffTexts = withStaff;
}

/** The staff's texts are downloaded with the first staff page, so guests never wait for them. */
export async function loadPageTexts() {
  if (isStaffPage() && !hasStaffTexts) await loadLanguage(chosen);
}

/** From ?lang=, the visitor's earlier choice, or the browser. */
export function preferredLanguage(): Language {
  const asked = new URLSearchParams(location.search).get("lang");
  return (
    [asked, preferences.get("language"), ...navigator.languages.map(tag => tag.slice(0, 2))].find(isLanguage) ?? "en"
  );
}

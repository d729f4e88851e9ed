// Translation. A message is English text in ICU syntax, and translations.json in the same folder translates it.
import { IntlMessageFormat } from "intl-messageformat";
import { preferences } from "./storage";

export const languages = { en: "English", de: "Deutsch", fr: "Français", es: "Español" };
export type Language = keyof typeof languages;

const isLanguage = (code: string | null | undefined): code is Language => Object.hasOwn(languages, code ?? "");

let chosen: Language = "en";
let catalogue: Record<string, string> = {};
const formats = new Map<string, IntlMessageFormat>();

/** The pages for staff and administrators are in English, including the parts that they share with guests' pages. */
export const isStaffPage = () => /^\/(staff|admin|setup|business|courier|help)(\/|$)/.test(location.pathname);

export const language = (): Language => (isStaffPage() ? "en" : chosen);

/** The locale for dates and numbers: the browser's own if it is of the page's language. */
export const locale = () =>
  navigator.languages.find(tag => tag.startsWith(language())) ?? (language() === "en" ? "en-GB" : language());

/** `message` must be a string literal, so that the build can check its translations. */
export function t(message: string, values?: Record<string, string | number>): string {
  const text = (language() !== "en" && catalogue[message]) || message;
  if (!values) return text;
  const name = `${locale()} ${text}`;
  const format = formats.get(name) ?? new IntlMessageFormat(text, locale(), undefined, { ignoreTag: true });
  formats.set(name, format);
  return String(format.format(values));
}

export async function loadLanguage(next: Language) {
  const url = CATALOGUES[next];
  catalogue = url ? ((await (await fetch(url)).json()) as Record<string, string>) : {};
  chosen = next;
}

/** From ?lang=, the visitor's earlier choice, or the browser. */
export function preferredLanguage(): Language {
  const asked = new URLSearchParams(location.search).get("lang");
  return (
    [asked, preferences.get("language"), ...navigator.languages.map(tag => tag.slice(0, 2))].find(isLanguage) ?? "en"
  );
}

// Collects the translations of all folders, and compares them with the messages that the sources pass to t().
import { readdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { IntlMessageFormat } from "intl-messageformat";

export const languages = ["de", "fr", "es"] as const;
type Translations = Record<string, Partial<Record<(typeof languages)[number], string>>>;

function filesUnder(folder: string): string[] {
  return readdirSync(folder, { withFileTypes: true }).flatMap(entry =>
    entry.isDirectory() ? filesUnder(join(folder, entry.name)) : [join(folder, entry.name)],
  );
}

const translationFiles = (folder: string) => filesUnder(folder).filter(file => file.endsWith("translations.json"));
const readFile = (file: string) => JSON.parse(readFileSync(file, "utf8")) as Translations;

export function readTranslations(folder: string): Translations {
  return Object.fromEntries(translationFiles(folder).flatMap(file => Object.entries(readFile(file))));
}

export const sourceFiles = (folder: string) => filesUnder(folder).filter(name => /\.tsx?$/.test(name));

const messagesIn = (file: string) =>
  Array.from(
    readFileSync(file, "utf8").matchAll(/\bt\(\s*(?:("(?:[^"\\]|\\.)*")|'([^']*)')/g),
    ([, double, single]) => single ?? (JSON.parse(double ?? "") as string),
  );

export const staffSource = /^(desk\/|owner\/|restaurant\/(deliveries|floor|kitchen|orders|party|settings)\/)|\/staff-/;

/** The messages that a guest's page can show. */
export const guestMessages = (folder: string) =>
  new Set(
    sourceFiles(folder)
      .filter(file => !staffSource.test(relative(folder, file)))
      .flatMap(messagesIn),
  );

function namesIn(parts: ReturnType<IntlMessageFormat["getAst"]>): string[] {
  const LITERAL = 0;
  return parts.flatMap(part => [
    ...("value" in part && part.type !== LITERAL ? [part.value] : []),
    ...("options" in part ? Object.values(part.options).flatMap(({ value }) => namesIn(value)) : []),
    ...("children" in part ? namesIn(part.children) : []),
  ]);
}

/** The names of a message's arguments and tags. The forms of a noun count as one. Throws if the syntax is wrong. */
function argumentsOf(message: string): string {
  const names = namesIn(new IntlMessageFormat(message, "en").getAst());
  return [...new Set(names.map(name => name.replace(/^(nouns?|gender)$/i, "noun")))].sort().join(" ");
}

/** One line for each translation that is missing, unused, or has other arguments than its message. */
export function translationFaults(folder: string): string[] {
  const translations = readTranslations(folder);
  const used = new Set<string>();
  const faults: string[] = [];
  for (const file of sourceFiles(folder)) {
    for (const message of messagesIn(file)) {
      used.add(message);
      for (const language of languages) {
        const translation = translations[message]?.[language];
        if (!translation) faults.push(`${file}: no "${language}" translation of: ${message}`);
        else if (argumentsOf(translation) !== argumentsOf(message))
          faults.push(`${file}: the "${language}" translation has other arguments than: ${message}`);
      }
    }
  }
  for (const file of translationFiles(folder)) {
    for (const message of Object.keys(readFile(file)))
      if (!used.has(message)) faults.push(`${file}: unused: ${message}`);
  }
  return faults;
}

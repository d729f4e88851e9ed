// Collects the translations of all folders, and compares them with the messages that the sources pass to t().
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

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

/** The names of a message's arguments: "{count, plural, one {night} ...} at {name}" has "count name". */
function argumentsOf(message: string): string {
  const withoutBranches = message.replace(/\b(one|other|many|\d+) \{/g, "");
  return [...new Set(Array.from(withoutBranches.matchAll(/\{(\w+)[,}]/g), match => match[1]))].sort().join(" ");
}

/** One line for each translation that is missing, unused, or has other arguments than its message. */
export function translationFaults(folder: string): string[] {
  const translations = readTranslations(folder);
  const used = new Set<string>();
  const faults: string[] = [];
  for (const file of filesUnder(folder).filter(name => /\.tsx?$/.test(name))) {
    for (const [, double, single] of readFileSync(file, "utf8").matchAll(
      /\bt\(\s*(?:("(?:[^"\\]|\\.)*")|'([^']*)')/g,
    )) {
      const message = single ?? (JSON.parse(double ?? "") as string);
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

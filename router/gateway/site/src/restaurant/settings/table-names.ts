import { t } from "@/lib/i18n";
import { InputError } from "@/ui/refusals";

/** Reads "1-4, 7, T1-T3, Window" as a list of names. */
export function parseTableNames(text: string): string[] {
  const parts = text.split(",").map(part => part.trim());
  return parts.filter(Boolean).flatMap(part => {
    const [, prefix, first, last] = /^(\D*)(\d+)\s*[-–]\s*(?:\1)?(\d+)$/.exec(part) ?? [];
    if (first === undefined) return [part];
    const length = Number(last) - Number(first) + 1;
    if (length < 1 || length > 1000) throw new InputError(t('"{part}" is not a range of 1 to 1,000 tables.', { part }));
    return Array.from({ length }, (_, index) => prefix + String(Number(first) + index).padStart(first.length, "0"));
  });
}

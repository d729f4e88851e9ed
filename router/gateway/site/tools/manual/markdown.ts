// What the generators of the references share.

/** Markdown for the marker in a written page, and further pages by their path in that page's folder. */
export interface Reference {
  text: string;
  pages?: Record<string, string>;
}

/** The anchor of a heading, as GitHub makes it. */
export const anchor = (heading: string) =>
  heading
    .toLowerCase()
    .replace(/[^a-z0-9 _-]/g, "")
    .replaceAll(" ", "-");

export const code = (text: string) => `\`${text}\``;

export function table(headings: string[], rows: string[][]): string {
  if (rows.length === 0) throw new Error(`found no rows for the table of ${headings.join(", ")}`);
  const line = (cells: string[]) => `| ${cells.map(cell => cell.replaceAll("|", "\\|")).join(" | ")} |\n`;
  return [headings, headings.map(() => "---"), ...rows].map(line).join("");
}

/** The groups of every match. A group that took no part is empty. */
export const matches = (text: string, pattern: RegExp): string[][] =>
  [...text.matchAll(pattern)].map(match => match.slice(1).map(group => group ?? ""));

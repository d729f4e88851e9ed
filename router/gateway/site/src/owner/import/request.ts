// What the page sends: a file, what it contains, and the answers given so far.
import { ask, write } from "@/api/client";
import type { Schemas } from "@/api/types";

export type Report = Schemas["ImportReport"];
export type Contents = "offers" | "reservations";

export interface Answers {
  column: string[];
  offer: string[];
  status: string[];
  currency?: string;
  dates?: "day-first" | "month-first";
  decimal?: "point" | "comma" | "mixed";
  outliers?: "keep";
  prices?: "sizes" | "lowest" | "highest" | "separate" | "skip";
  only?: string;
  encoding?: string;
  sheet?: string;
  vat?: string;
  partial?: boolean;
}

export interface Upload {
  contents: Contents;
  name: string;
  /** A copy, because a browser refuses to read a file again that was saved in the meantime. */
  bytes: Blob;
  answers: Answers;
}

export const FILE_BYTES_MAX = 8 * 1024 * 1024;
export const noAnswers: Answers = { column: [], offer: [], status: [] };

const patient = { timeoutMs: 600_000 };

export const preview = (id: string, { contents, bytes, answers }: Upload) =>
  ask(`/v1/providers/{id}/imports/${contents}/preview`, { id, ...answers, attended: true }, bytes, patient);

export const apply = (id: string, { contents, bytes, answers }: Upload) =>
  write("post", `/v1/providers/{id}/imports/${contents}`, { id, ...answers, attended: true }, bytes, patient);

/** Adds the answer that one choice of a question stands for. */
export const withChoice = (answers: Answers, option: string, value: string): Answers =>
  option === "column" || option === "offer" || option === "status"
    ? { ...answers, [option]: [...answers[option], value] }
    : { ...answers, [option]: value };

const repeatable = ["ignore", "size_price", "rate_plan", "allergen"];

/** Gives a column a meaning, which an earlier answer may have given to another column. */
export function withMeaning(answers: Answers, column: number, meaning: string): Answers {
  const others = answers.column.filter(answer => repeatable.includes(meaning) || !answer.endsWith(`=${meaning}`));
  return { ...answers, column: [...others, `#${column}=${meaning}`] };
}

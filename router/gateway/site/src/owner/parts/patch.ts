// A form's values as a JSON merge patch. It names only the fields of that form, so other people's changes to the rest
// of a provider or an offer are kept.
import { write } from "@/api/client";
import type { Body } from "@/api/types";
import { t } from "@/lib/i18n";
import { InputError } from "@/ui/refusals";
import { askFirst } from "./ask-first";

const isRecord = (value: unknown): value is object =>
  typeof value === "object" && value !== null && !Array.isArray(value);

/** An empty field becomes null, which removes it. Arrays are replaced as they are. */
function asPatch<T extends object>(values: T): T {
  const entries = Object.entries(values).map(([name, value]: [string, unknown]) => [
    name,
    value === undefined || value === "" ? null : isRecord(value) ? asPatch(value) : value,
  ]);
  return Object.fromEntries(entries) as T;
}

export const saveProvider = (id: string, values: NonNullable<Body<"patch", "/v1/providers/{id}">>) =>
  write("patch", "/v1/providers/{id}", { id }, asPatch(values));

export async function saveOffer(id: string, values: NonNullable<Body<"patch", "/v1/offers/{id}">>) {
  const reply = await askFirst(
    ask_first => write("patch", "/v1/offers/{id}", { id }, { ...asPatch(values), ask_first }),
    {
      title: t("Change it although dates could be sold twice?"),
      risk: t("A portal has guests or closed dates without a booking here. What they need now could be sold again."),
      button: t("Change it anyway"),
    },
  );
  if (!reply) throw new InputError(t("The offer is not changed."));
  return reply;
}

/** The named fields, each present even if it is undefined. */
export const pick = <T extends object, K extends keyof T>(record: T | undefined, ...names: K[]) =>
  Object.fromEntries(names.map(name => [name, record?.[name]])) as Partial<Pick<T, K>>;

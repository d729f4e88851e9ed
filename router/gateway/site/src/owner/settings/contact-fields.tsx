// The fields that the guided setup and the settings share.
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { TextField, useDraft } from "@/ui/fields";
import { ClockField } from "../hours/weekly";
import { pick } from "../parts/patch";

export const useContactDraft = (provider: Provider) =>
  useDraft(pick(provider, "description", "address", "telephone", "email"));

export const ContactFields = ({ bind }: Pick<ReturnType<typeof useContactDraft>, "bind">) => (
  <>
    <TextField
      label={t("Description ## for guests")}
      hint={t("Two or three sentences for guests.")}
      rows={3}
      maxLength={2000}
      {...bind("description")}
    />
    <TextField label={t("Street address")} maxLength={300} {...bind("address")} />
    <div class="columns">
      <TextField label={t("Telephone")} type="tel" maxLength={40} {...bind("telephone")} />
      <TextField
        label={t("E-mail")}
        type="email"
        hint={t("It is public, and gets your notifications.")}
        maxLength={254}
        {...bind("email")}
      />
    </div>
  </>
);

type StayTimes = Pick<Provider, "check_in_minute" | "check_out_minute">;

/** A hotel's times. `changes` is empty if they are as stored, because a cluster before version 5 has none. */
export function useStayTimes(provider: Provider, suggested?: StayTimes) {
  const stored = pick(provider, "check_in_minute", "check_out_minute");
  const { draft, bind } = useDraft(JSON.stringify(stored) === "{}" && suggested ? suggested : stored);
  if (provider.kind !== "hotel") return { changes: {} };
  const fields = (
    <div class="columns">
      <ClockField label={t("Check-in from")} {...bind("check_in_minute")} />
      <ClockField label={t("Check-out by")} {...bind("check_out_minute")} />
    </div>
  );
  return { fields, changes: JSON.stringify(draft) === JSON.stringify(stored) ? {} : draft };
}

export const ShortNameField = ({ value = "", onChange }: { value?: string; onChange: (name: string) => void }) => (
  <TextField
    label={t("Short name")}
    hint={t("Letters, digits and hyphens. Your page: {url}", { url: `${location.origin}/${value || "…"}` })}
    required
    minLength={3}
    maxLength={40}
    value={value}
    onChange={onChange}
  />
);

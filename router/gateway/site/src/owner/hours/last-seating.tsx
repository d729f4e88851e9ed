import { formatMinute } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { NumberField } from "@/ui/fields";
import { minutesOf, type Period } from "./weekly";

/** The shortest of the usual turn times. */
export const USUAL_LAST_SEATING_MINUTES = 90;

interface Props {
  periods: Period[];
  required?: boolean;
  value: number | undefined;
  onChange: (minutes: number | undefined) => void;
}

export function LastSeatingField({ periods, ...field }: Props) {
  const { value } = field;
  const closings = periods.filter(({ opens, closes }) => opens && closes).map(period => minutesOf(period).to_minute);
  const times = value ? [...new Set(closings)].map(minute => formatMinute(minute - value)).join(", ") : "";
  return (
    <div class="owner-fields">
      <NumberField
        label={t("Last seating (minutes before closing)")}
        hint={times ? t("Guests can book a table until {times}.", { times }) : undefined}
        max={720}
        {...field}
      />
    </div>
  );
}

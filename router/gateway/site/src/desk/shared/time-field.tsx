import { useState } from "preact/hooks";
import { useProvider } from "@/api/provider";
import { formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { clocksOn, clocksWithin, WHOLE_DAY } from "@/lib/opening";
import { SelectField } from "@/ui/fields";

const OTHER = "other";

interface Props {
  label: string;
  day: string;
  /** "19:30" */
  value: string;
  /** The minutes of one hour or slot. */
  step?: number;
  /** What no time means, if that is allowed. */
  empty?: string;
  onChange: (clock: string) => void;
}

/** A list of the day's opening hours. They do not bind the staff, so its last entry lists the whole day. */
export function TimeField({ label, day, value, step = 15, empty, onChange }: Props) {
  const [showsAll, setShowsAll] = useState(false);
  const open = clocksOn(useProvider(), day, step, value);
  const all = clocksWithin(WHOLE_DAY, step, value);
  const clocks = showsAll ? all : open;
  const options = [
    ...(empty ? [["", empty] as const] : []),
    ...clocks.map(clock => [clock, formatClock(`2000-01-01T${clock}Z`)] as const),
    ...(clocks.length < all.length ? [[OTHER, t("Show all times")] as const] : []),
  ];
  return (
    <SelectField
      {...{ label, value, options }}
      onChange={next => (next === OTHER ? setShowsAll(true) : onChange(next))}
    />
  );
}

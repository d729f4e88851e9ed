import { useProvider } from "@/api/provider";
import { formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { freeUntil, seatsOf, type Service } from "./service";

interface Props {
  service: Service;
  label: string;
  value: string[];
  onChange: (tables: string[]) => void;
  /** Tables that others have at this time are marked. The server decides whether those parties can move. */
  during: { from: number; to: number; except?: string };
  /** Free tables also say when they are next booked. */
  showNext?: boolean;
}

/** Several tables are joined. */
export function TablePicker({ service, label, value, onChange, during, showNext }: Props) {
  const { zone } = useProvider();
  const overlaps = ({ from = "", to = "" }) => Date.parse(from) < during.to && Date.parse(to) > during.from;
  const occupancyOf = (unit: string) => {
    if (service.blocks.some(block => block.unit === unit && overlaps(block))) return t("blocked");
    const others = service.stays.filter(
      stay => stay.unit === unit && stay.reservation !== during.except && overlaps(stay),
    );
    if (others.some(({ stage }) => stage === "checked_in")) return t("seated");
    return others.some(({ stage }) => stage !== "completed" && stage !== "no_show") ? t("booked") : undefined;
  };
  return (
    <fieldset>
      <legend>{label}</legend>
      <div class="floor-choices">
        {service.units
          .filter(unit => !unit.removed)
          .map(unit => {
            const chosen = value.includes(unit.name);
            const use = occupancyOf(unit.name);
            const next = showNext && !use && freeUntil(service, unit.name, during.from);
            return (
              <button
                key={unit.name}
                type="button"
                class={use && !chosen ? "floor-taken" : undefined}
                aria-pressed={chosen}
                onClick={() => onChange(chosen ? value.filter(name => name !== unit.name) : [...value, unit.name])}
              >
                {unit.name} <span>{use ?? t("for {seats}", { seats: seatsOf(unit, service.types) ?? t("any") })}</span>
                {next && <span> {t("free until {time}", { time: formatClock(next, zone) })}</span>}
              </button>
            );
          })}
      </div>
    </fieldset>
  );
}

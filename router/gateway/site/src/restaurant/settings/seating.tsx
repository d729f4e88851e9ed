// Turn times and pacing, in general and for shifts such as lunch.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { ClockRange } from "@/owner/hours/weekly";
import { WeekdaysField } from "@/owner/parts/fields";
import { FormSection } from "@/owner/parts/section";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { replaced, without } from "./rows";

interface Rules {
  turn_times?: Partial<Schemas["TurnTime"]>[];
  pacing?: number;
}
type Shift = Rules & Pick<Schemas["SeatingShift"], "name" | "period">;

const lunch = (): Shift => ({ name: t("Lunch"), period: { from_minute: 12 * 60, to_minute: 15 * 60 } });
const dinner = (): Shift => ({ name: t("Dinner"), period: { from_minute: 18 * 60, to_minute: 23 * 60 } });

const ordered = ({ turn_times = [] }: Rules) =>
  turn_times.map(({ people = 0, minutes = 0 }) => ({ people, minutes })).sort((a, b) => a.people - b.people);

function RuleFields({
  rules: { turn_times: rows = [], pacing },
  hint,
  change,
}: {
  rules: Rules;
  hint: string;
  change: (changes: Rules) => void;
}) {
  const add = () => {
    const { people = 0, minutes = 60 } = rows.at(-1) ?? {};
    change({ turn_times: [...rows, { people: people + 2, minutes: minutes + 30 }] });
  };
  return (
    <>
      {rows.map((row, index) => (
        <div class="editor-row" key={index} role="group" aria-label={t("Turn time {number}", { number: index + 1 })}>
          <NumberField
            label={t("Up to guests")}
            min={1}
            max={10000}
            required
            value={row.people}
            onChange={people => change({ turn_times: replaced(rows, index, { people }) })}
          />
          <NumberField
            label={t("Minutes")}
            min={5}
            max={720}
            required
            value={row.minutes}
            onChange={minutes => change({ turn_times: replaced(rows, index, { minutes }) })}
          />
          <button type="button" class="quiet" onClick={() => change({ turn_times: without(rows, index) })}>
            {t("Remove")}
          </button>
        </div>
      ))}
      <div>
        <button type="button" disabled={rows.length >= 16} onClick={add}>
          {t("Add turn time")}
        </button>
      </div>
      <NumberField
        label={t("Most guests who arrive in a quarter hour")}
        hint={hint}
        min={1}
        max={10000}
        value={pacing}
        onChange={next => change({ pacing: next })}
      />
    </>
  );
}

export function Seating() {
  const { id, seating } = useProvider();
  const { draft, change } = useDraft<Rules & { shifts?: Shift[] }>(seating ?? {});
  const { shifts = [], pacing = null } = draft;
  const save = async () => {
    const sorted = {
      turn_times: ordered(draft),
      shifts: shifts.map(shift => ({
        ...shift,
        name: shift.name || undefined,
        turn_times: shift.turn_times?.length ? ordered(shift) : undefined,
      })),
    };
    await write("patch", "/v1/providers/{id}", { id }, { seating: { ...sorted, pacing } });
    change(sorted);
  };
  return (
    <FormSection
      title={t("Turn times and pacing")}
      help={t(
        "A turn time says how long a party keeps its table. The last one also applies to larger parties. Without any, it is 90 minutes.",
      )}
      onSave={save}
    >
      <RuleFields
        rules={draft}
        hint={t("It limits online bookings, not your host. Empty: no limit.")}
        change={change}
      />
      <h3>{t("Shifts")}</h3>
      <p class="muted">
        {t("Give lunch or dinner its own turn times and pacing. A party has those of the shift in which it arrives.")}
      </p>
      {shifts.map((shift, index) => {
        const changeShift = (changes: Partial<Shift>) => change({ shifts: replaced(shifts, index, changes) });
        return (
          <div
            key={`${shifts.length} ${index}`}
            class="card stack"
            role="group"
            aria-label={t("Shift {number}", { number: index + 1 })}
          >
            <div class="owner-row">
              <TextField
                label={t("Shift")}
                maxLength={40}
                value={shift.name}
                onChange={name => changeShift({ name })}
              />
              <ClockRange
                required
                value={shift.period}
                onChange={range => changeShift({ period: { ...shift.period, ...range } })}
              />
              <WeekdaysField
                value={shift.period.days}
                onChange={days => changeShift({ period: { ...shift.period, days } })}
              />
              <button type="button" class="quiet" onClick={() => change({ shifts: without(shifts, index) })}>
                {t("Remove shift")}
              </button>
            </div>
            <RuleFields rules={shift} hint={t("Empty: as at other times.")} change={changeShift} />
          </div>
        );
      })}
      <div>
        <button
          type="button"
          disabled={shifts.length >= 16}
          onClick={() =>
            change({
              shifts: [...shifts, { ...(shifts.length > 0 ? dinner() : lunch()), turn_times: draft.turn_times }],
            })
          }
        >
          {t("Add shift")}
        </button>
      </div>
    </FormSection>
  );
}

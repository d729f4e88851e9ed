// The fields for what an offer takes, and when.
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Provider, Schemas } from "@/api/types";
import { isForEvents, unitText } from "@/guest/shared/items";
import { t } from "@/lib/i18n";
import { Checkbox, TextField } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { ClockRange } from "../hours/weekly";
import { WeekdaysField } from "../parts/fields";
import { nounOf } from "../parts/nouns";
import { Rows } from "../parts/section";
import { hasDates } from "../parts/words";
import { readResources, resourcesOf, type Sharing } from "./sharing";

interface Props<T> {
  value: T | undefined;
  onChange: (value: T) => void;
}

/** Lists the existing resources, apart from the units of `offer` itself, with the other offers that take them. */
export function ResourcesField({
  label,
  offer,
  value = [],
  onChange,
}: Props<string[]> & { label: string; offer?: string }) {
  const provider = useProvider();
  const query = useQuery(() => readResources(provider), [provider.id]);
  return (
    <Loaded query={query}>
      {({ offers, units, names }) => (
        <fieldset>
          <legend>{label}</legend>
          {names.length + value.length === 0 && (
            <p class="muted">{t("You have not named any courts, rooms or other resources yet.")}</p>
          )}
          <div class="owner-fields">
            {[...new Set([...names, ...value])].map(name => {
              const type = offers.find(({ id }) => units.some(unit => unit.name === name && unit.offer === id));
              if (type && type.id === offer) return null;
              const users = offers.filter(
                other => other.id !== offer && (other === type || resourcesOf(other).includes(name)),
              );
              // A hall's name stands for the whole of it, so its parts are ticked with it.
              const parts = users.filter(user => user.name === name).flatMap(resourcesOf);
              return (
                <Checkbox
                  key={name}
                  label={unitText(name, type)}
                  hint={
                    users.length > 0
                      ? t("Also taken by {names}", { names: users.map(user => user.name).join(", ") })
                      : undefined
                  }
                  value={value.includes(name)}
                  onChange={on =>
                    onChange(on ? [...new Set([...value, name, ...parts])] : value.filter(other => other !== name))
                  }
                />
              );
            })}
          </div>
        </fieldset>
      )}
    </Loaded>
  );
}

type Session = Schemas["WeeklyPeriod"];

export const usualSession: Session = { days: ["monday"], from_minute: 18 * 60, to_minute: 19 * 60 };

export const SessionsField = ({ value = [], onChange }: Props<Session[]>) => (
  <Rows noun={nounOf(t("session|sessions"))} max={21} blank={usualSession} rows={value} onChange={onChange}>
    {(session, change) => (
      <>
        <WeekdaysField value={session.days} onChange={days => change({ days })} />
        <ClockRange required value={session} onChange={range => change({ ...range })} />
        <TextField
          label={t("First day (optional)")}
          type="date"
          value={session.first_day}
          onChange={day => change({ first_day: day || undefined })}
        />
        <TextField
          label={t("Last day (optional)")}
          type="date"
          min={session.first_day}
          value={session.last_day}
          onChange={day => change({ last_day: day || undefined })}
        />
      </>
    )}
  </Rows>
);

export const DayPeriodField = (props: Props<Schemas["OpeningPeriod"] | undefined> & { required: boolean }) => (
  <fieldset>
    <legend>{t("Hours that a day's booking takes")}</legend>
    <div class="owner-fields">
      <ClockRange {...props} />
    </div>
    <small>
      {props.required
        ? t("Leave enough time between one day's end and the next day's start for setting up and cleaning.")
        : t("Empty: the whole day, or noon to noon for a room.")}
    </small>
  </fieldset>
);

/** The first option is the default: the calendar of the offer that takes the most. */
export function sharingOptions({ kind }: Provider, offers: Offer[]): [Sharing, string][] {
  const others = offers
    .filter(offer => isForEvents(offer) && hasDates(offer))
    .sort((a, b) => resourcesOf(b).length - resourcesOf(a).length);
  const calendarOf = (offer: Offer) => resourcesOf(offer).toSorted().join("\n") || offer.id;
  const distinct = others.filter(offer => others.find(other => calendarOf(other) === calendarOf(offer)) === offer);
  const each = (how: "same" | "part", text: string) =>
    distinct.map(({ id, name }): [Sharing, string] => [`${how} ${id}`, `${text} ${name}`]);
  const together: [Sharing, string][] = distinct.length > 1 ? [["all", t("All these spaces together")]] : [];
  return kind === "band"
    ? [...each("same", t("The same musicians as")), ["own", t("Other musicians, who can play on the same day")]]
    : [
        ...each("same", t("The same space as")),
        ...each("part", t("A half or other part of")),
        ...together,
        ["own", t("A separate space")],
      ];
}

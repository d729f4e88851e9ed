// What the events in a portal's feed are taken for, by their titles.
import { useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { SelectField } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import type { Calendar } from "./address";

type Row = Schemas["CalendarTitle"];
type Meaning = Row["meaning"];

const MEANINGS = ["guest", "tentative", "block", "taken", "free"] as const;

const wording = (): Record<Meaning, [name: string, effect: string]> => ({
  guest: [t("A guest's stay"), t("It becomes a booking.")],
  tentative: [t("A tentative stay"), t("Its nights are closed here and on your other portals, without a booking.")],
  block: [t("Blocked dates"), t("Its nights are closed here only, if you close dates that are blocked on the portal.")],
  taken: [t("A stay or closed dates"), t("Its nights decide whether it is booked or only closed.")],
  free: [t("Free time"), t("It closes nothing.")],
  automatic: [t("Automatic"), t("The next fetch shows what it is taken for.")],
});

const choiceOf = ({ chosen, meaning }: Row): Meaning => (chosen ? meaning : "automatic");

function TitleField({ row, value, onChange }: { row: Row; value: Meaning; onChange: (meaning: Meaning) => void }) {
  const words = wording();
  const found = row.chosen ? "automatic" : row.meaning;
  const automatic = row.chosen ? words.automatic[0] : t("Automatic: {meaning}", { meaning: words[found][0] });
  return (
    <SelectField<Meaning>
      label={t("{title} ({count, plural, one {# event} other {# events}})", {
        title: row.title || t("Without a title"),
        count: row.events ?? 0,
      })}
      hint={words[value === "automatic" ? found : value][1]}
      options={[["automatic", automatic], ...MEANINGS.map(meaning => [meaning, words[meaning][0]] as const)]}
      value={value}
      onChange={onChange}
    />
  );
}

export function TitlesDialog({ calendar, title, onClose }: { calendar: Calendar; title: string; onClose: () => void }) {
  const { id, titles: rows = [], unlisted_events: unlisted = 0 } = calendar;
  // Until the owner chooses, a title has a row for each meaning that its events have. One choice is for all of them.
  const [choices, setChoices] = useState(new Map<string, Meaning>());
  function choose(row: Row, meaning: Meaning) {
    const next = new Map(choices).set(row.title, meaning);
    if (meaning === choiceOf(row)) next.delete(row.title);
    setChoices(next);
  }
  async function save() {
    const titles = Array.from(choices, ([title, meaning]) => ({ title, meaning }));
    if (titles.length === 0) return onClose();
    try {
      await write("patch", "/v1/calendars/{id}", { id }, { titles });
    } catch (error) {
      if (!isRefusal(error, "TOO_MANY")) throw error;
      throw new InputError(t("You have chosen a meaning for too many titles. Set some of them to “Automatic”."));
    }
    toast(t("Saved. It applies from the next fetch."));
    onClose();
  }
  return (
    <Dialog title={t("Event titles: {title}", { title })} onClose={onClose}>
      <p class="muted">
        {t(
          "An event's title decides what it is taken for. Only the part before a dash, colon or number counts. Your choice applies from the next fetch. Choosing “Blocked dates” or “Free time” then cancels the future bookings that such events have made.",
        )}
      </p>
      <Form submit={t("Save")} onSubmit={save} class="user-text">
        {rows.map(row => (
          <TitleField
            key={`${row.meaning} ${row.title}`}
            row={row}
            value={choices.get(row.title) ?? choiceOf(row)}
            onChange={meaning => choose(row, meaning)}
          />
        ))}
        {unlisted > 0 && <p>{t("Events with other titles, which are taken for guests: {unlisted}", { unlisted })}</p>}
      </Form>
    </Dialog>
  );
}

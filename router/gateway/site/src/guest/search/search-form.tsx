import { useState } from "preact/hooks";
import { localZone, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { SelectField, TextField, useDraft } from "@/ui/fields";
import { clockText, LengthField } from "../shared/item-fields";
import { CountField, DateFields, DayField, PartyFields } from "../shared/wish-fields";
import { usualTime, type Criteria } from "./criteria";
import { offerKinds } from "./kinds";

interface Props {
  criteria: Criteria;
  hasResults: boolean;
  onSearch: (criteria: Criteria) => void;
}

export function SearchForm({ criteria, hasResults, onSearch }: Props) {
  const [isOpened, setOpened] = useState(false);
  const { draft, change, bind } = useDraft(criteria);
  const { kind, time } = draft;
  const times = Array.from({ length: 48 }, (_, index) => clockText(index * 30)).map(one => [one, one] as const);
  const min = today(localZone);
  const submit = (event: Event) => {
    event.preventDefault();
    setOpened(false);
    onSearch(draft);
  };
  return (
    <>
      <form class={`card stack search-form ${hasResults && !isOpened ? "folded" : ""}`} role="search" onSubmit={submit}>
        <div class="search-kinds" role="group" aria-label={t("What are you looking for?")}>
          {offerKinds().map(([one, text]) => (
            <button
              key={one}
              type="button"
              class="small"
              aria-pressed={one === kind}
              onClick={() => change({ kind: one, time: usualTime(one) })}
            >
              {text}
            </button>
          ))}
        </div>
        <div class="guest-fields">
          <div class="whole">
            <TextField label={t("Place or name")} type="search" maxLength={120} {...bind("text")} />
          </div>
          {time ? (
            <DayField label={t("Date")} min={min} {...bind("from")} />
          ) : (
            <DateFields value={draft} nights={kind === "room"} min={min} onChange={change} />
          )}
          {kind === "room" ? (
            <PartyFields value={draft} onChange={change} />
          ) : (
            <SelectField
              label={t("Time")}
              options={kind === "table" ? times : [["", t("Whole day")], ...times]}
              {...bind("time")}
            />
          )}
          {kind === "table" && <CountField label={t("Guests")} max={30} {...bind("adults")} />}
          {time && kind !== "table" && <LengthField step={30} {...bind("minutes")} />}
          <button class="primary whole">{t("Search")}</button>
        </div>
      </form>
      <button class="search-reopen" onClick={() => setOpened(true)}>
        {t("Change search")}
      </button>
    </>
  );
}

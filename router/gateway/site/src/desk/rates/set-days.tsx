// Sets prices and restrictions for a range of dates and weekdays. What is left empty stays as it is.
import { write } from "@/api/client";
import { useRole } from "@/api/role";
import type { Body, Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { weekdayName } from "@/lib/weekly";
import { DurationField } from "@/owner/parts/fields";
import { periodNoun } from "@/owner/parts/words";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, MoneyField, NumberField, SelectField, useDraft } from "@/ui/fields";
import { explain, InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { DayField } from "../shared/days";

export interface Range {
  offers: string[];
  first: string;
  last: string;
}

const week = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;

interface Draft extends Range {
  weekdays: (typeof week)[number][];
  price?: number;
  minStay?: number;
  maxStay?: number;
  noticeMinutes?: number;
  daysAhead?: number;
  sales: string;
  arrival: string;
  clear: string;
}

const openings = () =>
  [
    ["", t("No change")],
    ["open", t("Open")],
    ["closed", t("Closed")],
  ] as const;

const clearings = () =>
  [
    ["", t("Nothing")],
    ["price_minor", t("The price")],
    ["min_stay max_stay", t("Minimum and maximum length")],
    ["min_notice_minutes max_notice_days", t("Notice")],
    ["all", t("Everything")],
  ] as const;

const toggled = <T,>(list: T[], value: T, on: boolean) => (on ? [...list, value] : list.filter(one => one !== value));

function changesOf(draft: Draft): Partial<Body<"patch", "/v1/offers/{id}/days">> {
  return {
    price_minor: draft.price,
    min_stay: draft.minStay,
    max_stay: draft.maxStay,
    min_notice_minutes: draft.noticeMinutes,
    max_notice_days: draft.daysAhead,
    closed: draft.sales ? draft.sales === "closed" : undefined,
    closed_to_arrival: draft.arrival ? draft.arrival === "closed" : undefined,
    reset: draft.clear === "all" || undefined,
    clear: draft.clear && draft.clear !== "all" ? draft.clear.split(" ") : undefined,
  };
}

export function SetDays({ range, offers, onClose }: { range: Range; offers: Offer[]; onClose: () => void }) {
  const isOwner = useRole() === "owner";
  const { draft, bind, change } = useDraft<Draft>({ ...range, weekdays: [...week], sales: "", arrival: "", clear: "" });
  const chosen = offers.filter(({ id }) => draft.offers.includes(id));
  const hasRooms = offers.some(({ kind }) => kind === "room");
  const currency = (chosen[0] ?? offers[0])?.currency ?? "";
  const priceLabels = new Set(chosen.map(offer => t("Price per {noun}", periodNoun(offer))));
  const [priceLabel = t("Price")] = priceLabels.size === 1 ? priceLabels : [];
  const save = async () => {
    const changes = changesOf(draft);
    if (chosen.length === 0 || draft.weekdays.length === 0)
      throw new InputError(t("Choose at least one type and one weekday."));
    if (Object.values(changes).every(value => value === undefined))
      throw new InputError(t("Enter what should change."));
    if (draft.price !== undefined && chosen.some(offer => offer.currency !== currency))
      throw new InputError(t("These types have different currencies. Set their prices separately."));
    if (draft.price !== undefined && priceLabels.size > 1)
      throw new InputError(t("These types are sold in different periods. Set their prices separately."));
    const days = { first_day: draft.first, last_day: draft.last, weekdays: draft.weekdays };
    for (const [index, { id, name }] of chosen.entries()) {
      const body = { ...days, ...changes, currency: draft.price === undefined ? undefined : currency };
      await write("patch", "/v1/offers/{id}/days", { id }, body).catch((error: unknown) => {
        throw new InputError(`${name}: ${explain(error)}${index > 0 ? ` ${t("The types before it are saved.")}` : ""}`);
      });
    }
    toast(t("The rates are saved. Existing bookings keep their price."));
    onClose();
  };
  return (
    <Dialog title={t("Set prices and restrictions")} wide onClose={onClose}>
      <Form onSubmit={save} submit={t("Save")}>
        <div class="columns">
          {isOwner && <MoneyField label={priceLabel} currency={currency} {...bind("price")} />}
          <DayField
            label={t("First day")}
            value={draft.first}
            onChange={first => change({ first, last: first > draft.last ? first : draft.last })}
          />
          <DayField label={t("Last day")} min={draft.first} {...bind("last")} />
          <SelectField<string> label={t("Sales")} options={openings()} {...bind("sales")} />
          <SelectField<string>
            label={hasRooms ? t("Arrivals") : t("Starting on these days")}
            options={openings()}
            {...bind("arrival")}
          />
        </div>
        <fieldset>
          <legend>{t("Weekdays")}</legend>
          <div class="row rates-choices">
            {week.map(day => (
              <Checkbox
                key={day}
                label={weekdayName(day)}
                value={draft.weekdays.includes(day)}
                onChange={on => change({ weekdays: toggled(draft.weekdays, day, on) })}
              />
            ))}
            <button
              type="button"
              class="quiet small"
              onClick={() => change({ weekdays: hasRooms ? ["friday", "saturday"] : ["saturday", "sunday"] })}
            >
              {hasRooms ? t("Only weekend nights") : t("Only weekends")}
            </button>
          </div>
        </fieldset>
        <fieldset>
          <legend>{t("Types")}</legend>
          <div class="row rates-choices">
            {offers.map(({ id, name }) => (
              <Checkbox
                key={id}
                label={name}
                value={draft.offers.includes(id)}
                onChange={on => change({ offers: toggled(draft.offers, id, on) })}
              />
            ))}
          </div>
        </fieldset>
        {isOwner ? (
          <div class="columns">
            <NumberField
              label={hasRooms ? t("Minimum stay") : t("Minimum length")}
              min={1}
              max={366}
              {...bind("minStay")}
            />
            <NumberField
              label={hasRooms ? t("Maximum stay") : t("Maximum length")}
              min={1}
              max={366}
              {...bind("maxStay")}
            />
            <DurationField
              label={t("Least notice")}
              stored="minute"
              usual="hour"
              max={8784 * 60}
              {...bind("noticeMinutes")}
            />
            <NumberField label={t("Most days ahead")} max={3660} {...bind("daysAhead")} />
            <SelectField<string> label={t("Put back to the usual")} options={clearings()} {...bind("clear")} />
          </div>
        ) : (
          <p class="muted">{t("Only an owner changes prices, lengths and notice.")}</p>
        )}
        <small>{t("Empty fields stay as they are.")}</small>
      </Form>
    </Dialog>
  );
}

import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { CloseButton } from "@/desk/diary/close-dialog";
import { Closures } from "@/desk/diary/closures";
import { formatDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Table } from "@/ui/page";
import { nounOf } from "../parts/nouns";
import { saveProvider } from "../parts/patch";
import { Advanced, FormSection, Rows, Section } from "../parts/section";
import { SettingsPage } from "../settings/frame";
import { Clashes } from "./clashes";
import { LastSeatingField, USUAL_LAST_SEATING_MINUTES } from "./last-seating";
import {
  clockText,
  closedWeekdays,
  minutesOf,
  PeriodFields,
  periodsOf,
  timesOf,
  WeeklyHours,
  type Period,
} from "./weekly";

/** One entry for each range of days with special hours, with all its periods. */
function rangesOf(exceptions: Schemas["OpeningException"][]) {
  const ranges = new Map<string, { first_day: string; last_day: string; hours: string[] }>();
  for (const { first_day, last_day = first_day, from_minute, to_minute } of exceptions) {
    if (from_minute === undefined || to_minute === undefined) continue;
    const range = ranges.get(first_day + last_day) ?? { first_day, last_day, hours: [] };
    range.hours.push(`${clockText(from_minute)}–${clockText(to_minute)}`);
    ranges.set(first_day + last_day, range);
  }
  return [...ranges.values()].sort((a, b) => a.first_day.localeCompare(b.first_day));
}

function ClosedDays() {
  const { opening, zone } = useProvider();
  const closed = (opening?.exceptions ?? []).filter(
    ({ first_day, last_day = first_day, to_minute }) => to_minute === undefined && last_day >= today(zone),
  );
  return (
    <Section title={t("Closed days")} action={<CloseButton day={today(zone)} />}>
      <Closures />
      {closed.map(({ first_day, last_day = first_day }) => (
        <Clashes key={first_day} first_day={first_day} last_day={last_day} />
      ))}
    </Section>
  );
}

function SpecialDays() {
  const { id, opening, zone } = useProvider();
  const blank = { first: "", last: "", periods: [{ opens: "12:00", closes: "16:00" }] as Period[] };
  const { draft, bind, change } = useDraft(blank);
  const ranges = rangesOf(opening?.exceptions ?? []);
  const last = draft.last || draft.first;
  const add = async () => {
    await write(
      "post",
      "/v1/providers/{id}/hours",
      { id },
      { first_day: draft.first, last_day: draft.last || undefined, times: draft.periods.map(minutesOf) },
    );
    change(blank);
  };
  return (
    <Section
      title={t("Special hours")}
      help={t("They replace the weekly hours. Existing bookings stay, and are listed here.")}
    >
      {ranges.length > 0 && (
        <Table label={t("Special days")}>
          <tbody>
            {ranges.map(({ first_day, last_day, hours }) => {
              const days =
                last_day === first_day
                  ? formatDay(first_day)
                  : t("{from} to {to}", { from: formatDay(first_day), to: formatDay(last_day) });
              const remove = () =>
                write("post", "/v1/providers/{id}/hours", { id }, { first_day, last_day, usual: true });
              return (
                <tr key={days}>
                  <th scope="row">{days}</th>
                  <td>{hours.join(", ")}</td>
                  <td class="owner-actions">
                    <ActionButton class="small" label={t("Remove {days}", { days })} onClick={remove}>
                      {t("Remove")}
                    </ActionButton>
                  </td>
                </tr>
              );
            })}
          </tbody>
        </Table>
      )}
      {ranges.map(
        ({ first_day, last_day }) =>
          last_day >= today(zone) && <Clashes key={first_day + last_day} first_day={first_day} last_day={last_day} />,
      )}
      <Form onSubmit={add} submit={t("Set these hours")} disabled={draft.periods.length === 0}>
        <div class="owner-fields">
          <TextField label={t("First day")} type="date" required min={today(zone)} {...bind("first")} />
          <TextField
            label={t("Last day")}
            hint={t("Empty: only one day.")}
            type="date"
            min={draft.first}
            {...bind("last")}
          />
        </div>
        {draft.first >= today(zone) && last >= draft.first && <Clashes first_day={draft.first} last_day={last} />}
        <Rows
          noun={nounOf(t("special hours|special hours"))}
          max={4}
          blank={{ opens: "12:00", closes: "16:00" }}
          rows={draft.periods}
          onChange={periods => change({ periods })}
        >
          {(period, changePeriod) => <PeriodFields period={period} change={changePeriod} />}
        </Rows>
      </Form>
    </Section>
  );
}

export default function HoursPage() {
  const provider = useProvider();
  const { id, opening, kind, seating } = provider;
  const { draft, bind } = useDraft({
    periods: periodsOf(opening),
    last_orders_minutes: opening?.last_orders_minutes,
    last_seating_minutes: seating?.last_seating_minutes ?? (opening?.times ? undefined : USUAL_LAST_SEATING_MINUTES),
  });
  const seats = kind === "restaurant" || seating !== undefined;
  const [wasClosed] = useState(closedWeekdays(draft.periods));
  const closing = closedWeekdays(draft.periods).filter(day => !wasClosed.includes(day));
  const save = () =>
    saveProvider(id, {
      opening: { times: timesOf(draft.periods), last_orders_minutes: draft.last_orders_minutes },
      ...(seats &&
        draft.last_seating_minutes !== seating?.last_seating_minutes && {
          seating: { last_seating_minutes: draft.last_seating_minutes },
        }),
    });
  return (
    <SettingsPage title={t("Opening hours")}>
      {kind !== "restaurant" && (
        <p class="notice info">
          {kind === "hotel" || kind === "other" ? (
            t("These hours limit what is booked by the hour.")
          ) : (
            <Linked
              href={staffUrl(provider, "/settings/offers")}
              text={t("The booking rules of <a>each offer</a> say whether it follows these days and hours.")}
            />
          )}
        </p>
      )}
      <FormSection
        title={t("Weekly hours")}
        help={t("In the time zone {zone}. Closing can be after midnight. For a break, add a second row.", {
          zone: provider.zone ?? "UTC",
        })}
        onSave={save}
      >
        <WeeklyHours {...bind("periods")} />
        {seats && <LastSeatingField periods={draft.periods} {...bind("last_seating_minutes")} />}
        <p class="muted">{t("Existing bookings stay, even outside new hours. Move or cancel them yourself.")}</p>
        {closing.length > 0 && <Clashes on={closing} />}
        <Advanced about={kind === "restaurant" ? t("last orders") : t("last start")}>
          <div class="owner-fields">
            <NumberField
              label={kind === "restaurant" ? t("Last orders") : t("Last start")}
              hint={t("Minutes before closing.")}
              max={720}
              {...bind("last_orders_minutes")}
            />
          </div>
        </Advanced>
      </FormSection>
      <ClosedDays />
      <SpecialDays />
    </SettingsPage>
  );
}

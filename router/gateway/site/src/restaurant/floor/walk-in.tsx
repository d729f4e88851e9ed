// Seats a party that has no booking. The tap on its size does it; everything else is optional.
import { useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ErrorMessage, useAction } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { toastCheckIn } from "@/ui/toast";
import { freeUntil, seatsOf, type Service } from "./service";
import { TablePicker } from "./table-picker";

const SIZES = Array.from({ length: 10 }, (_, index) => index + 1);

interface Draft {
  tables: string[];
  name?: string;
  minutes?: number;
  people?: number;
}

/** The longest stay before the next booking: at the chosen tables, or else at one that is large enough. */
function shorterStay(service: Service, chosen: string[], people: number) {
  const fitting = service.units.filter(unit => !unit.removed && (seatsOf(unit, service.types) ?? people) >= people);
  const candidates = chosen.length > 0 ? [chosen] : fitting.map(unit => [unit.name]);
  const stays = candidates.flatMap(tables => {
    const ends = tables.flatMap(table => freeUntil(service, table, Date.now()) ?? []);
    const [until] = ends.sort((a, b) => Date.parse(a) - Date.parse(b));
    return until && minutesUntil(until) > 0 ? [{ tables, until }] : [];
  });
  return stays.sort((a, b) => Date.parse(b.until) - Date.parse(a.until))[0];
}

// A minute is kept in hand, because the server's clock decides.
const minutesUntil = (time: string) => Math.floor((Date.parse(time) - Date.now()) / 60_000) - 1;

export function WalkInDialog({
  service,
  tables,
  onClose,
}: {
  service: Service;
  tables: string[];
  onClose: () => void;
}) {
  const provider = useProvider();
  const { draft, bind } = useDraft<Draft>({ tables });
  const { busy, error, run } = useAction();
  const [tried, setTried] = useState(0);
  const seat = (people: number, { tables, minutes }: Draft = draft) =>
    void run(async () => {
      setTried(people);
      const seated = await write(
        "post",
        "/v1/reservations/walk-in",
        {},
        {
          provider: provider.id,
          people,
          tables: tables.length > 0 ? tables : undefined,
          minutes,
          contact: { name: draft.name?.trim() || t("Walk-in") },
        },
      );
      const units = seated.assignments?.[0]?.units.join(" + ");
      toastCheckIn(
        seated,
        units ? t("Seated {people} at table {tables}", { people, tables: units }) : t("Seated {people}", { people }),
      );
      onClose();
    });
  const isFull = isRefusal(error, "SOLD_OUT");
  const shorter = isFull ? shorterStay(service, draft.tables, tried) : undefined;
  return (
    <Dialog
      title={tables.length > 0 ? t("Walk-in at table {tables}", { tables: tables.join(" + ") }) : t("Walk-in")}
      onClose={onClose}
    >
      <fieldset aria-busy={busy}>
        <legend>{t("Tap the number of guests to seat them now")}</legend>
        <div class="floor-choices floor-sizes">
          {SIZES.map(size => (
            <button
              key={size}
              type="button"
              autofocus={size === 2}
              aria-label={t("Seat {size}", { size })}
              onClick={() => seat(size)}
            >
              {size}
            </button>
          ))}
        </div>
      </fieldset>
      {isFull ? (
        <div class="notice warning stack tight" role="alert">
          <p>
            {t("No table for {people} is free for the whole stay. Choose tables to join, or give fewer minutes.", {
              people: tried,
            })}
          </p>
          {shorter && (
            <button
              type="button"
              onClick={() => seat(tried, { tables: shorter.tables, minutes: minutesUntil(shorter.until) })}
            >
              {t("Seat {people} at table {tables} until {time}", {
                people: tried,
                tables: shorter.tables.join(" + "),
                time: formatClock(shorter.until, provider.zone),
              })}
            </button>
          )}
        </div>
      ) : (
        <ErrorMessage error={error} />
      )}
      {service.units.length > 0 && (
        <TablePicker
          service={service}
          label={t("Tables (if you choose none, the smallest free one)")}
          during={{ from: Date.now(), to: Date.now() + 1 }}
          showNext
          value={draft.tables}
          onChange={bind("tables").onChange}
        />
      )}
      <div class="columns">
        <TextField label={t("Name")} maxLength={120} {...bind("name")} />
        <NumberField label={t("Minutes")} hint={t("Default: the turn time")} min={1} max={720} {...bind("minutes")} />
      </div>
      <div class="row end">
        <NumberField label={t("Larger party")} min={1} max={10000} {...bind("people")} />
        <button type="button" disabled={!draft.people} onClick={() => draft.people && seat(draft.people)}>
          {t("Seat them")}
        </button>
      </div>
    </Dialog>
  );
}

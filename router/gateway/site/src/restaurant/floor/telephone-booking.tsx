// A table for a caller. Opening hours and pacing do not bind the host.
import { read, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { nightText } from "@/guest/shared/items";
import { clockOf, formatClock, formatTime, isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { refusalOf } from "../menu/basket";
import { newCustomerId } from "@/api/new-customer";
import { nearest, readArrival, TableTimes } from "../table/times";

interface Draft {
  customer: string;
  people: number | undefined;
  day: string;
  time: string;
  minutes?: number;
  name?: string;
  telephone?: string;
  email?: string;
  note?: string;
}

export function TelephoneBooking({ day, onClose }: { day: string; onClose: () => void }) {
  const provider = useProvider();
  const { id, zone } = provider;
  const { draft, change, bind } = useDraft<Draft>({ customer: newCustomerId(), people: 2, day, time: "19:00" });
  const { people, minutes } = draft;
  const found = useQuery(
    async () => {
      if (!people || !isDay(draft.day) || !draft.time) return undefined;
      const at = await readArrival(provider, draft.day, draft.time);
      return { ...(await read("/v1/providers/{id}/tables", { id, people, at, minutes })), at };
    },
    [id, people, draft.day, draft.time, minutes],
    { keepPrevious: true },
  );
  const { at, table, obstacle, times = [] } = found.data ?? {};
  const book = async () => {
    if (!table) return;
    const { customer, name, telephone, email, note } = draft;
    const { reference } = await write(
      "post",
      "/v1/reservations",
      {},
      {
        mode: "book",
        items: [table.item],
        customer,
        contact: { name, telephone: telephone || undefined, email: email || undefined },
        note: note || undefined,
        expected_total_minor: table.total_minor,
      },
    );
    toast(
      t("Booked for {name}, {time}. Reference {reference}", {
        name,
        time: formatTime(table.item.from ?? "", zone),
        reference,
      }),
    );
    onClose();
  };
  const period = table && {
    from: formatClock(table.item.from ?? "", zone),
    to: formatClock(table.item.to ?? "", zone),
  };
  const price = table?.total_minor ? money(table.total_minor, table.currency) : "";
  return (
    <Dialog title={t("Book a table")} onClose={onClose}>
      <Form
        onSubmit={book}
        submit={
          period
            ? price
              ? t("Book {from} to {to} for {price}", { ...period, price })
              : t("Book {from} to {to}", period)
            : t("Book")
        }
        disabled={found.loading || !table}
      >
        <div class="floor-fields">
          <NumberField label={t("Guests")} min={1} max={10000} required {...bind("people")} />
          <NumberField label={t("Minutes")} hint={t("Default: the turn time")} min={1} max={720} {...bind("minutes")} />
          <TextField label={t("Day")} type="date" required {...bind("day")} />
          <TextField label={t("Time")} type="time" required {...bind("time")} />
        </div>
        {at && nightText(at, zone) && <strong>{nightText(at, zone)}</strong>}
        <ErrorMessage error={obstacle ? refusalOf(obstacle.reason) : found.error} />
        {at && times.length > 0 && (
          <TableTimes
            options={nearest(times, at, 6)}
            chosen={table}
            zone={zone}
            onChoose={from => change({ time: clockOf(from, zone) })}
          />
        )}
        <div class="floor-fields">
          <TextField label={t("Name")} autocomplete="off" maxLength={120} required {...bind("name")} />
          <TextField label={t("Telephone")} type="tel" autocomplete="off" maxLength={40} {...bind("telephone")} />
          <TextField label={t("E-mail")} type="email" autocomplete="off" maxLength={254} {...bind("email")} />
          <TextField label={t("Note")} hint={t("The guest can read it.")} maxLength={1000} {...bind("note")} />
        </div>
      </Form>
    </Dialog>
  );
}

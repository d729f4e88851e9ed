// A table for a caller. Opening hours and pacing do not bind the host.
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { TimeField } from "@/desk/shared/time-field";
import { nightText } from "@/guest/shared/items";
import { clockOf, formatClock, formatTime, isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage, Form } from "@/ui/action";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { useState } from "preact/hooks";
import { newCustomerId } from "@/api/new-customer";
import type { Schemas } from "@/api/types";
import { bookOnce, lastAttempt, Unanswered } from "@/desk/new/attempt";
import { useNavigate, withQuery } from "@/lib/address";
import { refusalOf } from "../menu/basket";
import { nearest, readArrival, TableTimes } from "../table/times";
import "./floor.css";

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

interface Props {
  day: string;
  time?: string;
  /** Of a guest who books again. */
  contact?: Schemas["Contact"];
}

export function TableForm({ day, time = "19:00", contact: { name, telephone, email } = {} }: Props) {
  const provider = useProvider();
  const navigate = useNavigate();
  const { id, zone } = provider;
  const { draft, change, bind } = useDraft<Draft>({
    customer: newCustomerId(),
    people: 2,
    day,
    time,
    name,
    telephone,
    email,
  });
  const [unanswered, setUnanswered] = useState(() => lastAttempt(id));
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
    const { reference } = await bookOnce(id, {
      mode: "book",
      items: [table.item],
      customer,
      contact: { name, telephone: telephone || undefined, email: email || undefined },
      note: note || undefined,
      expected_total_minor: table.total_minor,
    }).finally(() => setUnanswered(lastAttempt(id)));
    toast(
      t("Booked for {name}, {time}. Reference {reference}", {
        name,
        time: formatTime(table.item.from ?? "", zone),
        reference,
      }),
    );
    navigate(withQuery(staffUrl(provider, "/tables"), { day: draft.day }), true);
  };
  if (unanswered) return <Unanswered attempt={unanswered} onDismiss={() => setUnanswered(null)} />;
  const period = table && {
    from: formatClock(table.item.from ?? "", zone),
    to: formatClock(table.item.to ?? "", zone),
  };
  const price = table?.total_minor ? money(table.total_minor, table.currency) : "";
  return (
    <Form
      class="card"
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
        <TimeField label={t("Time")} day={draft.day} {...bind("time")} />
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
  );
}

// Gives a party other tables, or another time, length or size.
import { useState } from "preact/hooks";
import { ask, isRefusal, read, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useSeesMoney } from "@/api/role";
import { refundText } from "@/desk/shared/quote";
import { TimeField } from "@/desk/shared/time-field";
import { addMinutes, clockOf } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Checkbox, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { readArrival, readOtherArrival } from "../table/times";
import type { Party, Service } from "./service";
import { TablePicker } from "./table-picker";

interface Props {
  party: Party;
  service: Service;
  onDone: () => void;
}

export function AssignTables({ party, service, onDone }: Props) {
  const { id, version } = party.reservation;
  const [units, setUnits] = useState<string[]>([]);
  const assign = (swap: boolean) =>
    write("post", "/v1/reservations/{id}/assign", { id }, { units, stay: party.assignment?.stay, swap, version });
  const save = async () => {
    try {
      await assign(false);
    } catch (error) {
      if (!isRefusal(error, "UNIT_TAKEN") || units.length > 1) throw error;
      const text = t("The party that has it cannot be moved elsewhere. It would get the table of {name}.", {
        name: party.name,
      });
      if (
        !(await confirm({
          title: t("Table {tables} is taken", { tables: units.join() }),
          text,
          button: t("Swap tables"),
        }))
      )
        return;
      await assign(true);
    }
    onDone();
  };
  const from = Math.max(Date.parse(party.from), Date.now());
  return (
    <Form
      onSubmit={save}
      submit={
        units.length > 1
          ? t("Join tables {tables}", { tables: units.join(" + ") })
          : t("Move to table {table}", { table: units.join() })
      }
      disabled={units.length === 0}
    >
      <TablePicker
        service={service}
        label={t("Choose a table, or several to join them")}
        during={{ from, to: Date.parse(party.to), except: id }}
        value={units}
        onChange={setUnits}
      />
    </Form>
  );
}

export function ChangeParty({ party, service: { types, covers }, onDone }: Props) {
  const provider = useProvider();
  const { zone } = provider;
  const { item, reservation } = party;
  const seesMoney = useSeesMoney();
  const { draft, change, bind } = useDraft({
    day: covers.day,
    time: clockOf(party.from, zone),
    minutes: ((Date.parse(party.to) - Date.parse(party.from)) / 60_000) as number | undefined,
    people: item.people,
    offer: item.offer,
    waive_fee: false,
  });
  const type = types.find(({ id }) => id === draft.offer);
  const resize = (people: number | undefined) => {
    const seats = (offer = type) => (offer?.people ?? Infinity) >= (people ?? 0);
    const present = types.find(({ id }) => id === item.offer);
    change({ people, minutes: undefined, offer: (seats(present) ? present : types.find(seats))?.id ?? item.offer });
  };
  const save = async () => {
    const { id, total_minor: before } = reservation;
    const from = await (draft.day === covers.day
      ? readOtherArrival(provider, party.from, draft.time)
      : readArrival(provider, draft.day, draft.time));
    const minutes =
      draft.minutes ??
      (await read("/v1/providers/{id}/tables", { id: provider.id, people: draft.people ?? 1, at: from })).minutes;
    const moved = { ...item, offer: draft.offer, from, to: addMinutes(from, minutes), people: draft.people };
    const request = {
      items: reservation.items.map(one => (one === item ? moved : one)),
      version: reservation.version,
      waive_fee: draft.waive_fee || undefined,
      usual_terms: Date.parse(from) !== Date.parse(party.from) || draft.people !== item.people || undefined,
    };
    const quote = await ask("/v1/reservations/{id}/move/quote", { id }, request);
    const { total_minor, fee_minor, currency } = quote;
    const fee =
      fee_minor > 0 ? ` ${t("The change costs a fee of {amount}.", { amount: money(fee_minor, currency) })}` : "";
    const text = sentences(
      t("The total is now {amount}.{fee}", { amount: money(total_minor, currency), fee }),
      refundText(quote),
    );
    const costs = total_minor !== before || fee_minor > 0;
    if (costs && !(await confirm({ title: t("The price changes"), text, button: t("Change the booking") }))) return;
    const expected = { expected_total_minor: total_minor, expected_fee_minor: fee_minor };
    const after = await write("post", "/v1/reservations/{id}/move", { id }, { ...request, ...expected });
    if (after.assignments?.some(one => one.missing_seats))
      toast(t("The table is too small for {name}. Add chairs, or join tables.", { name: party.name }));
    onDone();
  };
  const step = type?.slot_minutes ?? 60;
  return (
    <Form onSubmit={save} submit={t("Save changes")}>
      <div class="floor-fields">
        <TextField label={t("Day")} type="date" required {...bind("day")} />
        <TimeField label={t("Time")} day={draft.day} {...bind("time")} />
        <NumberField
          label={t("Minutes")}
          hint={t("Default: the turn time")}
          min={step}
          step={step}
          {...bind("minutes")}
        />
        <NumberField label={t("Guests")} min={1} value={draft.people} onChange={resize} />
        <SelectField label={t("Size of table")} options={types.map(({ id, name }) => [id, name])} {...bind("offer")} />
      </div>
      {seesMoney && reservation.total_minor > 0 && <Checkbox label={t("Waive the fee")} {...bind("waive_fee")} />}
    </Form>
  );
}

// The dialogs that add and change sizes of table, and named tables.
import { useRef } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer, Schemas } from "@/api/types";
import { addDays, timeAt, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { createOffer, removeUnit } from "@/owner/parts/ask-first";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Checkbox, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { FirstCurrency, useCurrency } from "./currency";
import { parseTableNames } from "./table-names";

const YEARS_ON_SALE = 20;
const namesHint = () => t("Such as 1-6, 10, Window");

export function NewTablesDialog({ types, onClose }: { types: Offer[]; onClose: () => void }) {
  const { id: provider, zone } = useProvider();
  const currency = useCurrency(types[0]?.currency);
  const { draft, bind } = useDraft<{ people: number | undefined; names: string; area?: string; slot_minutes: number }>({
    people: 2,
    names: "",
    slot_minutes: 15,
  });
  const { people } = draft;
  // If the names are refused, the next attempt uses the size that this one made.
  const made = useRef(new Map<number | undefined, string>());
  const addType = async () => {
    const [from, to] = [0, YEARS_ON_SALE * 365].map(days => timeAt(addDays(today(zone), days), "00:00", zone));
    const {
      slot_minutes = draft.slot_minutes,
      start_minute,
      policy = { guests: true },
      terms,
      party_price,
    } = types[0] ?? {};
    const slots = { bucket_kind: "slot", slot_minutes, start_minute, from, to, capacity: 0 } as const;
    const sale = { price_minor: 0, currency: currency.code, policy, terms, party_price };
    const type = await createOffer({
      provider,
      kind: "table",
      name: t("Table for {people}", { people }),
      people,
      ...slots,
      ...sale,
    });
    if (type) made.current.set(people, type.id);
    return type?.id;
  };
  const add = async () => {
    const units = parseTableNames(draft.names).map(name => ({ name, area: draft.area || undefined }));
    if (units.length === 0) throw new InputError(t("Enter the numbers or names of the tables."));
    const offer = types.find(type => type.people === people)?.id ?? made.current.get(people) ?? (await addType());
    if (!offer) return false;
    const { unassigned } = await write("post", "/v1/offers/{offer}/units", { offer }, { units });
    if (unassigned > 0)
      toast(t("Bookings without a table: {unassigned}. Add more tables of this size.", { unassigned }), {
        danger: true,
      });
    onClose();
  };
  const unnamed = types.find(type => type.people === people && !type.units && type.capacity > 0);
  return (
    <Dialog title={t("Add tables")} onClose={onClose}>
      <Form onSubmit={add} submit={t("Save tables")}>
        <NumberField label={t("Seats at each table")} min={1} max={10000} required {...bind("people")} />
        <TextField label={t("Numbers or names")} hint={namesHint()} required {...bind("names")} />
        {unnamed && (
          <p class="notice warning">
            {t("These replace your {capacity} unnamed tables of this size, so name them all.", {
              capacity: unnamed.capacity,
            })}
          </p>
        )}
        <TextField label={t("Area")} hint={t("Such as Terrace. It is optional.")} maxLength={40} {...bind("area")} />
        {types.length === 0 && (
          <SelectField
            label={t("Bookings can start")}
            options={[15, 30].map(minutes => [minutes, t("Every {minutes} minutes", { minutes })])}
            {...bind("slot_minutes")}
          />
        )}
        <FirstCurrency {...currency} />
      </Form>
    </Dialog>
  );
}

export function TypeDialog({ type, onClose }: { type: Offer; onClose: () => void }) {
  const { id } = type;
  const { draft, bind } = useDraft<{
    name: string;
    people?: number;
    capacity?: number;
    online: boolean;
    guests: boolean;
    approval: boolean;
  }>({
    name: type.name,
    people: type.people,
    capacity: type.units === undefined ? type.capacity : undefined,
    online: type.state === "open",
    guests: type.policy?.guests ?? false,
    approval: type.policy?.approval ?? false,
  });
  const save = async () => {
    const { name, people, capacity, online, guests, approval } = draft;
    await write(
      "patch",
      "/v1/offers/{id}",
      { id },
      { name, people, capacity, state: online ? "open" : "paused", policy: { guests, approval } },
    );
    onClose();
  };
  const archive = async () => {
    await write("post", "/v1/offers/{id}/archive", { id }, {});
    toast(t("{name} is archived. Its bookings stay.", { name: type.name }), {
      undo: () => write("post", "/v1/offers/{id}/restore", { id }, {}),
    });
    onClose();
  };
  const archiveButton = (
    <ActionButton class="danger" onClick={archive}>
      {t("Archive this size")}
    </ActionButton>
  );
  return (
    <Dialog title={t("Edit {name}", { name: type.name })} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save size")} buttons={archiveButton}>
        <TextField label={t("Name")} maxLength={120} required {...bind("name")} />
        <NumberField label={t("Seats")} min={1} max={10000} required {...bind("people")} />
        {type.units === undefined && <NumberField label={t("Number of tables")} required {...bind("capacity")} />}
        <Checkbox label={t("On sale")} {...bind("online")} />
        <Checkbox label={t("Guests can book without an account")} {...bind("guests")} />
        <Checkbox label={t("We approve each booking")} {...bind("approval")} />
      </Form>
    </Dialog>
  );
}

export function UnitDialog({ unit, onClose }: { unit: Schemas["Unit"]; onClose: () => void }) {
  const address = { provider: useProvider().id, unit: unit.name };
  const { draft, bind } = useDraft({
    ...unit,
    least_people: unit.least_people || undefined,
    most_people: unit.most_people || undefined,
  });
  const save = async () => {
    const { name, area = "", least_people = 0, most_people = 0, walk_in = false } = draft;
    await write("patch", "/v1/providers/{provider}/units/{unit}", address, {
      name,
      area,
      least_people,
      most_people,
      walk_in,
    });
    onClose();
  };
  const remove = async () => {
    const text = t("Its future bookings get other tables, and its combinations are removed.");
    if (
      !(await confirm({
        title: t("Remove table {table}?", { table: unit.name }),
        text,
        button: t("Remove the table"),
        danger: true,
      }))
    )
      return;
    if (await removeUnit(address)) onClose();
  };
  const removeButton = (
    <ActionButton class="danger" onClick={remove}>
      {t("Remove")}
    </ActionButton>
  );
  return (
    <Dialog title={t("Table {table}", { table: unit.name })} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save table")} buttons={removeButton}>
        <div class="columns">
          <TextField label={t("Number or name")} required {...bind("name")} />
          <TextField label={t("Area")} maxLength={40} {...bind("area")} />
        </div>
        <div class="columns">
          <NumberField label={t("Fewest guests")} min={1} max={10000} {...bind("least_people")} />
          <NumberField
            label={t("Most guests")}
            hint={t("Empty: its seats")}
            min={1}
            max={10000}
            {...bind("most_people")}
          />
        </div>
        <Checkbox label={t("Keep it for walk-ins")} hint={t("It is not booked in advance.")} {...bind("walk_in")} />
      </Form>
    </Dialog>
  );
}

// Who stays in the booking's rooms, with what a registration form asks for.
import { useMemo, useState } from "preact/hooks";
import { write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useIsWaiter } from "@/api/role";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { nouns } from "@/owner/parts/nouns";
import { Rows } from "@/owner/parts/section";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { SelectField, TextField } from "@/ui/fields";
import { itemOfGuest, roomText, type Booking } from "../shared/bookings";
import { countries, countryName } from "../shared/countries";
import type { TaskProps } from "./check-out";
import { useEditGuard } from "./edit-guard";

type Guest = Schemas["RegisteredGuest"];

const GUESTS_MAX = 60;

const withoutEmpty = (guest: Guest) => Object.fromEntries(Object.entries(guest).filter(([, value]) => value)) as Guest;

function EditGuests({ booking, onClose }: TaskProps) {
  const { id, version, own, guests = [] } = booking;
  const [rows, setRows] = useState<Guest[]>(guests.length > 0 ? guests : [{ name: booking.contact?.name ?? "" }]);
  const guard = useEditGuard({ all: guests.map(guest => Object.values(guest).join(", ")).join("; ") });
  const options = useMemo(() => [["", ""] as const, ...countries()], []);
  const roomOf = (guest: Guest) => (own.length > 1 ? itemOfGuest(booking, guest)?.number : undefined);
  const save = async () => {
    guard(["all"]);
    const all = rows.map(guest => withoutEmpty({ ...guest, item: roomOf(guest) }));
    await write("patch", "/v1/reservations/{id}", { id }, { guests: all, version });
    onClose();
  };
  const blank = { name: "", country: rows[0]?.country, nationality: rows[0]?.nationality };
  return (
    <Dialog title={t("Registered guests")} wide onClose={onClose}>
      <Form onSubmit={save} submit={t("Save")}>
        <Rows<Guest> noun={nouns.guest()} rows={rows} onChange={setRows} blank={blank} max={GUESTS_MAX}>
          {(guest, change) => {
            const bind = (name: Exclude<keyof Guest, "item">) => ({
              value: guest[name],
              onChange: (value: string) => change({ [name]: value }),
            });
            return (
              <div class="owner-fields desk-guest">
                {" "}
                <TextField label={t("Name")} required maxLength={120} autocomplete="off" {...bind("name")} />
                {own.length > 1 && (
                  <SelectField
                    label={t("Room")}
                    value={roomOf(guest)}
                    onChange={item => change({ item })}
                    options={own.map(item => [item.number ?? 0, roomText(booking, item)] as const)}
                  />
                )}
                <TextField label={t("Address")} maxLength={200} autocomplete="off" {...bind("address")} />
                <SelectField label={t("Country of residence")} options={options} {...bind("country")} />
                <SelectField label={t("Nationality")} options={options} {...bind("nationality")} />
                <TextField label={t("Date of birth")} type="date" {...bind("born")} />
                <TextField label={t("Passport or ID number")} maxLength={40} autocomplete="off" {...bind("document")} />
                <TextField label={t("Note for the next stay")} maxLength={300} autocomplete="off" {...bind("note")} />
              </div>
            );
          }}
        </Rows>
      </Form>
    </Dialog>
  );
}

export function GuestList({ booking }: { booking: Booking }) {
  const provider = useProvider();
  const [editing, setEditing] = useState(false);
  if (useIsWaiter() && provider.waiters_see_guests === false) return null;
  const details = (guest: Guest) => {
    const item = itemOfGuest(booking, guest);
    return [
      booking.own.length > 1 && item && roomText(booking, item),
      guest.address,
      countryName(guest.country),
      guest.note,
    ];
  };
  return (
    <section class="card stack" aria-label={t("Registration")}>
      <h2>{t("Registration")}</h2>
      {booking.guests?.map((guest, index) => (
        <p key={index} class="user-text">
          <strong>{guest.name}</strong> {details(guest).filter(Boolean).join(" · ")}
        </p>
      ))}
      <div class="row no-print">
        <button onClick={() => setEditing(true)}>{t("Register guests")}</button>
        <a class="button" href={staffUrl(provider, `/bookings/${booking.id}/registration`)}>
          {t("Registration form")}
        </a>
      </div>
      {editing && <EditGuests booking={booking} onClose={() => setEditing(false)} />}
    </section>
  );
}

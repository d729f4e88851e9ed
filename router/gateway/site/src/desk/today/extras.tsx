// Who has breakfast, or another nightly extra, on a morning.
import { readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useQueryString } from "@/lib/address";
import { addDays, formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { SelectField } from "@/ui/fields";
import { Empty, Loaded, Page, Table } from "@/ui/page";
import { byText, itemOfGuest, roomText, toBooking, type Booking } from "../shared/bookings";
import { DayPicker, useDay, useToday } from "../shared/days";
import { useOffers } from "../shared/offers";

const rowsOf = (booking: Booking) =>
  booking.items.flatMap((item, index) => {
    const quantity = booking.lines?.reduce((sum, line) => sum + (line.item === index ? line.quantity : 0), 0);
    const guests = booking.guests?.filter(guest => itemOfGuest(booking, guest) === item) ?? [];
    const notes = [booking.note, ...guests.map(guest => guest.note)].filter(Boolean).join("; ");
    return quantity ? [{ room: roomText(booking, item), name: guests[0]?.name ?? booking.name, quantity, notes }] : [];
  });

async function readList(provider: string, day: string, extra: string | undefined) {
  const pages = extra
    ? await readAll("/v1/providers/{provider}/day", { provider, day, extra, expand: ["offer"] }, page => [page])
    : [];
  const rows = pages.flatMap(page =>
    page.reservations.flatMap(one => rowsOf(toBooking(one, page.expanded?.offers ?? {}, provider))),
  );
  return { rows: rows.sort((a, b) => byText(a.room, b.room)), portions: pages[0]?.portions };
}

export default function ExtrasList() {
  const provider = useProvider();
  const [query, setQuery] = useQueryString();
  const tomorrow = addDays(useToday(), 1);
  const day = useDay(tomorrow);
  const extras = (useOffers().data ?? [])
    .flatMap(offer => offer.extras ?? [])
    .filter(extra => extra.per.endsWith("night") && !extra.city_tax);
  const extra =
    extras.find(({ code }) => code === query.extra) ??
    extras.find(({ per, mandatory }) => per === "person_night" && !mandatory) ??
    extras[0];
  const list = useQuery(() => readList(provider.id, day, extra?.code), [provider.id, day, extra?.code]);
  const options = [...new Map(extras.map(({ code, name }) => [code, name]))];
  const actions = (
    <>
      {options.length > 1 && (
        <SelectField
          label={t("Extras")}
          hideLabel
          options={options}
          value={extra?.code}
          onChange={code => setQuery({ extra: code })}
        />
      )}
      <DayPicker step={1} usual={tomorrow} />
      <button onClick={() => print()}>{t("Print")}</button>
    </>
  );
  return (
    <Page title={`${extra?.name ?? t("Breakfast")}: ${formatDay(day)}`} actions={actions}>
      <Loaded query={list}>
        {({ rows, portions }) =>
          rows.length === 0 ? (
            <Empty>{t("Nobody has booked this for that morning.")}</Empty>
          ) : (
            <Table label={t("Breakfast list")}>
              <thead>
                <tr>
                  <th>{t("Room")}</th>
                  <th>{t("Guest")}</th>
                  <th>{t("Quantity")}</th>
                  <th>{t("Note")}</th>
                </tr>
              </thead>
              <tbody>
                {rows.map(({ room, name, quantity, notes }, index) => (
                  <tr key={index}>
                    <th scope="row">{room}</th>
                    <td>{name}</td>
                    <td>{quantity}</td>
                    <td class="user-text">{notes}</td>
                  </tr>
                ))}
              </tbody>
              <tfoot>
                <tr>
                  <th scope="row" colSpan={2}>
                    {t("Total")}
                  </th>
                  <td colSpan={2}>
                    <strong>{portions}</strong>
                  </td>
                </tr>
              </tfoot>
            </Table>
          )
        }
      </Loaded>
    </Page>
  );
}

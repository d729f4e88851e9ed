// The registration forms of a booking, one for each item, to print and sign. What is not known is left blank.
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { PageProps } from "@/app/routing";
import { formatAs, formatDay, isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";
import { itemOfGuest, readBooking, roomText, type Booking, type Item } from "../shared/bookings";
import { countryName } from "../shared/countries";
import "../shared/desk.css";

function Sheet({ booking, item }: { booking: Booking; item: Item }) {
  const provider = useProvider();
  const [lead, ...companions] = booking.guests?.filter(guest => itemOfGuest(booking, guest) === item) ?? [];
  const born = (day?: string) => (isDay(day) ? formatAs(day, { dateStyle: "long" }) : day);
  const facts = [
    [t("Reference"), booking.reference],
    [t("Room"), roomText(booking, item)],
    [t("Arrival"), item.from && formatDay(item.from)],
    [t("Departure"), item.to && formatDay(item.to)],
    [t("Name"), lead?.name ?? (item === booking.own[0] ? booking.contact?.name : "")],
    [t("Address"), lead?.address],
    [t("Country of residence"), countryName(lead?.country)],
    [t("Nationality"), countryName(lead?.nationality)],
    [t("Date of birth"), born(lead?.born)],
    [t("Passport or ID number"), lead?.document],
    [t("Guests"), item.people],
    [
      t("Companions"),
      companions
        .map(one => [one.name, born(one.born), countryName(one.nationality), one.document].filter(Boolean).join(", "))
        .join("\n"),
    ],
    [t("Date and signature"), "\n\n"],
  ] as const;
  return (
    <article class="card stack desk-sheet">
      <h2>
        {t("Registration form")}: {provider.name}
      </h2>
      <p class="user-text">{provider.address}</p>
      <dl class="desk-facts">
        {facts.flatMap(([title, value]) => [
          <dt key={title}>{title}</dt>,
          <dd key={`${title} value`} class="user-text">
            {value}
          </dd>,
        ])}
      </dl>
    </article>
  );
}

export default function Registration({ id }: PageProps<"id">) {
  const provider = useProvider();
  return (
    <Page title={t("Registration")} class="narrow" actions={<button onClick={() => print()}>{t("Print")}</button>}>
      <Loaded query={useQuery(() => readBooking(id, provider.id), [id])}>
        {booking =>
          booking.own
            .filter(item => isDay(item.from))
            .map(item => <Sheet key={item.number} booking={booking} item={item} />)
        }
      </Loaded>
    </Page>
  );
}

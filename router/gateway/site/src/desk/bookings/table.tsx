// Bookings as rows. The up and down keys go from guest to guest.
import type { ComponentChildren } from "preact";
import { staffUrl, useProvider } from "@/api/provider";
import { useSeesMoney } from "@/api/role";
import type { Provider } from "@/api/types";
import { isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Badge, Table } from "@/ui/page";
import {
  bookedLengthText,
  guestCount,
  hasBand,
  isByDay,
  momentText,
  stages,
  typesText,
  unitsText,
  unitWord,
  owedTotal,
} from "../shared/bookings";
import type { Booking } from "../shared/bookings";
import { csvAmount, csvMoment, saveGuestCsv, type CsvColumn } from "../shared/export";
import { JointWith } from "../shared/joint";
import "../shared/desk.css";

export const StageBadge = ({ booking: { stage } }: { booking: Booking }) => (
  <Badge tone={stages()[stage].tone}>{stages()[stage].name}</Badge>
);

function Balance({ booking: { due_minor, total_minor, currency, state, replaces } }: { booking: Booking }) {
  if (replaces)
    return state === "held" ? (
      <span class="muted">
        {t("Price")} {money(total_minor, currency)}
      </span>
    ) : null;
  if (due_minor) return <span class={state === "held" ? undefined : "desk-due"}>{money(due_minor, currency)}</span>;
  const isSettled = due_minor === 0 && total_minor > 0 && state === "confirmed"; // paid, or written off
  return isSettled ? <span class="muted">{t("Nothing due")}</span> : null;
}

export function followArrowKeys(event: KeyboardEvent) {
  const row = event.target instanceof Element && !event.target.closest("dialog") && event.target.closest("tr");
  if (!row || (event.key !== "ArrowDown" && event.key !== "ArrowUp")) return;
  event.preventDefault();
  const next = event.key === "ArrowDown" ? row.nextElementSibling : row.previousElementSibling;
  next?.querySelector<HTMLElement>("a, button")?.focus();
}

interface Props {
  label: string;
  bookings: Booking[];
  /** Said beside the stage: "Overdue". */
  remark?: (booking: Booking) => ComponentChildren;
  actions?: (booking: Booking) => ComponentChildren;
}

export function BookingTable({ label, bookings, remark, actions }: Props) {
  const provider = useProvider();
  const seesMoney = useSeesMoney();
  const nightly = bookings.every(
    ({ from, own, offers }) => !from?.includes("T") && !own.every(item => isByDay(offers[item.offer])),
  );
  const startClass = actions && nightly ? "wide-only" : undefined;
  return (
    <div class="desk-rows" onKeyDown={followArrowKeys}>
      <Table label={label} wraps>
        <thead>
          <tr>
            <th>{t("Guest")}</th>
            <th>{provider.kind === "band" ? t("Venue") : unitWord(provider).Noun}</th>
            <th class="wide-only">{t("Type")}</th>
            <th class={startClass}>{nightly ? t("Arrival") : t("Start")}</th>
            <th class="wide-only">{t("Length")}</th>
            {nightly && <th class="wide-only">{t("Departure")}</th>}
            <th class="number wide-only">{t("Guests")}</th>
            {seesMoney && <th class="number">{t("Balance ## of a booking")}</th>}
            <th>{t("Status")}</th>
            {actions ? <th class="desk-actions no-print">{t("Actions")}</th> : <th>{t("Reference")}</th>}
          </tr>
        </thead>
        <tbody>
          {bookings.map(booking => (
            <tr key={booking.id}>
              <th scope="row" class="desk-clip">
                <a href={staffUrl(provider, `/bookings/${booking.id}`)}>{booking.name}</a>{" "}
                {(booking.note || booking.metadata?.desk_note) && (
                  <span class="badge" title={booking.note || (booking.metadata?.desk_note ?? "")}>
                    {t("Note")}
                  </span>
                )}
              </th>
              <td class="desk-clip" data-label={unitsText(booking) ? unitWord(provider).Noun : undefined}>
                {provider.kind === "band" ? booking.contact?.venue : unitsText(booking)}{" "}
                {booking.stage === "confirmed" && booking.assignments?.some(one => one.dirty) && actions && (
                  <Badge tone="warning">{t("Dirty")}</Badge>
                )}
              </td>
              <td class="desk-clip wide-only">{typesText(booking)}</td>
              <td class={startClass}>
                {[
                  momentText(booking.from, provider.zone),
                  hasBand(booking) && isDay(booking.from) && booking.contact?.start_time,
                ]
                  .filter(Boolean)
                  .join(", ")}
              </td>
              <td class="wide-only">{bookedLengthText(booking)}</td>
              {nightly && <td class="wide-only">{momentText(booking.to, provider.zone)}</td>}
              <td class="number wide-only">{guestCount(booking)}</td>
              {seesMoney && (
                <td
                  class="number"
                  data-label={booking.due_minor && !booking.replaces ? t("Balance ## of a booking") : undefined}
                >
                  <Balance booking={booking} />
                </td>
              )}
              <td>
                <StageBadge booking={booking} /> {remark?.(booking)}
                {booking.providers && (
                  <div class="muted">
                    <JointWith providers={booking.providers} />
                  </div>
                )}
              </td>
              {actions ? (
                <td class="desk-buttons desk-actions no-print">{actions(booking)}</td>
              ) : (
                <td>{booking.reference}</td>
              )}
            </tr>
          ))}
        </tbody>
      </Table>
    </div>
  );
}

export function saveBookings(name: string, bookings: Booking[], provider: Provider, withMoney = true) {
  const amounts: CsvColumn<Booking>[] = [
    [t("Total"), row => csvAmount(owedTotal(row), row.currency)],
    [t("Fees"), row => csvAmount(row.fee_minor, row.currency)],
    [t("Balance ## of a booking"), row => csvAmount(row.due_minor, row.currency)],
    [t("Currency"), row => row.currency],
  ];
  const columns: CsvColumn<Booking>[] = [
    [t("Reference"), row => row.reference],
    [t("Guest"), row => row.contact?.name],
    [t("Telephone"), row => row.contact?.telephone],
    [t("E-mail"), row => row.contact?.email ?? row.email],
    [t("Status"), row => stages()[row.stage].name],
    [t("Arrival"), row => csvMoment(row.from, provider.zone)],
    [t("Departure"), row => csvMoment(row.to, provider.zone)],
    [t("Type"), typesText],
    [unitWord(provider).Noun, unitsText],
    [t("Guests"), guestCount],
    ...(withMoney ? amounts : []),
    [t("Booked"), row => csvMoment(row.created_at, provider.zone)],
    [t("Note"), row => row.note],
  ];
  return saveGuestCsv(provider.id, name, columns, bookings);
}

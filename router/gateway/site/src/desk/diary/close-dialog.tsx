// Closing the whole business, an offer, or one room, table or court: what happens to its bookings, and doing it.
import { useState } from "preact/hooks";
import { ask, readAll, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import type { Offer, Provider, Schemas } from "@/api/types";
import { dotted } from "@/guest/shared/items";
import { addDays, clockOf, daysBetween, timeAt, today } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { Clashes } from "@/owner/hours/clashes";
import { hasDates } from "@/owner/parts/words";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { SelectField, TextField, useDraft } from "@/ui/fields";
import { Loaded, Table } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { byText, periodText } from "../shared/bookings";
import { DayField } from "../shared/days";
import { stepMinutes, useOffers } from "../shared/offers";
import { refundText } from "../shared/quote";
import { TimeField } from "../shared/time-field";
import { businessDay } from "./business-day";
import { unitName } from "./closures";

type Affected = Schemas["ClosureReply"];
type Booking = Schemas["ClosureBooking"];

const DAYS_MAX = 365;

/** Something that can be closed. */
interface Target {
  key: string;
  name: string;
  offers: Offer[];
  request: { all_offers?: true; offers?: string[]; units?: string[] };
}

function targetsOf({ kind }: Provider, offers: Offer[], units: Schemas["Unit"][]): Target[] {
  const ofOffers = (key: string, name: string, some: Offer[]) => ({
    key,
    name,
    offers: some,
    request: { offers: some.map(({ id }) => id) },
  });
  const tables = offers.filter(offer => offer.kind === "table");
  return [
    { key: "all", name: t("The whole business"), offers, request: { all_offers: true } },
    ...(kind !== "restaurant" && tables.length > 0 ? [ofOffers("tables", t("All tables"), tables)] : []),
    ...offers.map(offer => ofOffers(offer.id, t("All of “{name}”", { name: offer.name }), [offer])),
    ...units
      .toSorted((a, b) => byText(a.name, b.name))
      .flatMap(({ name, offer: id, removed }) =>
        offers
          .filter(offer => offer.id === id && !removed)
          .map(offer => ({
            key: `unit ${name}`,
            name: unitName(name, offer),
            offers: [offer],
            request: { units: [name] },
          })),
      ),
  ];
}

function outcomeText({ outcome, moved_to }: Booking, offer: Offer | undefined) {
  if (outcome === "moved") return moved_to ? t("Moves to {unit}", { unit: unitName(moved_to, offer) }) : t("Is moved");
  return { cancelled: t("Is cancelled"), shortened: t("Loses this time"), kept: t("Stays: decide yourself") }[outcome];
}

const countOf = (bookings: Booking[], ...outcomes: Booking["outcome"][]) =>
  bookings.filter(({ outcome }) => outcomes.includes(outcome)).length;

const isUninformed = ({ no_email, outcome }: Booking) => no_email && ["cancelled", "shortened"].includes(outcome);

const stillOpenText = ({ still_open = [] }: Affected) =>
  still_open.length > 0 && t("Not closed for the whole time: {names}.", { names: still_open.join(", ") });

function AffectedList({ affected, offers }: { affected: Affected; offers: Offer[] }) {
  const provider = useProvider();
  const { bookings, remaining, kept, dependents = [] } = affected;
  const unlisted = remaining + kept - countOf(bookings, "kept");
  const names = offers.filter(({ id }) => dependents.includes(id)).map(({ name }) => name);
  const warnings = sentences(
    names.length > 0 && t("This also closes {names}, which cannot take place without it.", { names: names.join(", ") }),
    stillOpenText(affected),
  );
  return (
    <>
      {warnings && <p class="notice warning">{warnings}</p>}
      {bookings.length + unlisted === 0 && <p class="notice success">{t("No booking is affected.")}</p>}
      {bookings.length > 0 && (
        <Table wraps label={t("Affected bookings")}>
          <thead>
            <tr>
              <th>{t("Guest")}</th>
              <th>{t("Booking")}</th>
              <th>{t("What happens")}</th>
            </tr>
          </thead>
          <tbody>
            {bookings.map(booking => {
              const offer = offers.find(({ id }) => id === booking.offer);
              return (
                <tr key={booking.reservation}>
                  <th scope="row">
                    <a href={staffUrl(provider, `/bookings/${booking.reservation}`)} target="_blank">
                      {booking.guest || booking.reference}
                    </a>
                  </th>
                  <td>{dotted(offer?.name, periodText(booking, provider.zone, offer))}</td>
                  <td>
                    <strong>{outcomeText(booking, offer)}</strong>
                    {booking.currency && <p>{refundText({ ...booking, currency: booking.currency })}</p>}
                    {isUninformed(booking) && <p>{t("No e-mail address: tell this guest yourself.")}</p>}
                  </td>
                </tr>
              );
            })}
          </tbody>
        </Table>
      )}
      {unlisted > 0 && (
        <p>{t("And {count, plural, one {# more booking} other {# more bookings}}.", { count: unlisted })}</p>
      )}
      {countOf(bookings, "cancelled", "shortened") + remaining > 0 && (
        <p class="notice warning">
          {t(
            "Nobody pays a fee. Guests get an e-mail with your reason, and their online payments back. Hand back other payments yourself.",
          )}{" "}
          {t("Invoices for these bookings are reversed. Under Invoices, you see which ones need a replacement.")}
        </p>
      )}
    </>
  );
}

function submitText({ bookings, remaining }: Affected) {
  const count = countOf(bookings, "cancelled", "shortened") + remaining;
  const moved = countOf(bookings, "moved");
  if (remaining > 0)
    return t("Close, and move or cancel {count, plural, one {# booking} other {# bookings}}", { count: count + moved });
  if (countOf(bookings, "shortened") > 0)
    return t("Close, and shorten or cancel {count, plural, one {# booking} other {# bookings}}", { count });
  if (count > 0) return t("Close and cancel {count, plural, one {# booking} other {# bookings}}", { count });
  return moved > 0
    ? t("Close and move {count, plural, one {# booking} other {# bookings}}", { count: moved })
    : t("Close for this time");
}

function report(bookings: Booking[], last: Affected) {
  const count = countOf(bookings, "cancelled", "shortened");
  const moved = countOf(bookings, "moved");
  const left = last.kept + last.remaining;
  const names = bookings.filter(isUninformed).map(({ guest, reference }) => guest || reference);
  toast(
    sentences(
      countOf(bookings, "shortened") > 0
        ? t("Closed. {count, plural, one {# booking} other {# bookings}} shortened or cancelled.", { count })
        : count > 0
          ? t("Closed. {count, plural, one {# booking} other {# bookings}} cancelled.", { count })
          : t("Closed."),
      moved && t("{moved, plural, one {# booking} other {# bookings}} moved.", { moved }),
      left && t("{count, plural, one {# booking} other {# bookings}} left for you to decide.", { count: left }),
      stillOpenText(last),
      names.length > 0 && t("Tell these guests yourself: {names}.", { names: names.join(", ") }),
    ),
    { danger: left + names.length > 0 || Boolean(stillOpenText(last)) },
  );
}

interface Props {
  /** The day that the page shows. */
  day: string;
  /** What is chosen at first, in place of the whole business. */
  suggest?: "unit" | "tables";
}

type FormProps = Props & { offers: Offer[]; units: Schemas["Unit"][]; onClose: () => void };

function CloseForm({ day, suggest, offers, units, onClose }: FormProps) {
  const provider = useProvider();
  const isOwner = useRole() === "owner";
  const { id, zone, kind } = provider;
  const params = { provider: id };
  const targets = targetsOf(provider, offers, units);
  const shown = day > today(zone) ? day : today(zone);
  const [now] = useState(clockOf(new Date().toISOString(), zone));
  const { draft, change, bind } = useDraft({
    target: targets.find(({ key }) => suggest && key.startsWith(suggest))?.key ?? "all",
    first: shown,
    start: "",
    last: shown,
    end: "",
    reason: "",
  });
  const { first, last } = draft;
  const { offers: chosen = [], request = {} } = targets.find(({ key }) => key === draft.target) ?? {};
  const hasTimes = chosen.length === 0 || chosen.some(offer => stepMinutes(offer) ?? offer.use?.day_period);
  const isNights = chosen.length > 0 && chosen.every(offer => offer.kind === "room");
  const [start, end] = hasTimes ? [draft.start, draft.end] : ["", ""];
  // What has been played or eaten today is not to be cancelled.
  const fromNow = hasTimes && first === today(zone);
  // A night or a hire without hours takes its calendar date, so a business day would reach into the next one's booking.
  const byDate = chosen.some(offer => offer.bucket_kind === "night" && !offer.use?.day_period);
  const startOf = (date: string) => (byDate ? timeAt(date, "00:00", zone) : businessDay(provider, date).from);
  const closure = {
    starts_at: start || fromNow ? timeAt(first, start || now, zone) : startOf(first),
    ends_at: end ? timeAt(last, end, zone) : startOf(addDays(last, 1)),
    move: true,
    ...request,
  };
  // Closed days in the opening hours show on the business's page. Only an owner may set them.
  const days = { first_day: start ? addDays(first, 1) : first, last_day: end ? addDays(last, -1) : last };
  const closesDays = request.all_offers && isOwner && days.first_day <= days.last_day;
  const preview = useQuery(async (): Promise<Affected> => {
    if (closure.ends_at <= closure.starts_at) throw new InputError(t("The end must be after the start."));
    if (daysBetween(first, last) >= DAYS_MAX) throw new InputError(t("Close for at most a year at a time."));
    return ask("/v1/providers/{provider}/closures/preview", params, closure);
  }, [closure]);
  const close = async () => {
    const bookings: Booking[] = [];
    let done: Affected = { bookings, remaining: 0, kept: 0 };
    for (let goesOn = true; goesOn;) {
      const before = done.remaining;
      const body = { ...closure, reason: draft.reason.trim() || undefined };
      done = await write("post", "/v1/providers/{provider}/closures", params, body);
      bookings.push(...done.bookings);
      const isProgress = done.remaining !== before || done.bookings.length > countOf(done.bookings, "kept");
      goesOn = done.remaining > 0 && isProgress;
    }
    if (closesDays) await write("post", "/v1/providers/{id}/hours", { id }, { ...days, closed: true });
    report(bookings, done);
    onClose();
  };
  const takesOrders = request.all_offers && (kind === "restaurant" || provider.menu !== undefined);
  return (
    <Form
      danger
      onSubmit={close}
      subject={closure}
      disabled={!preview.data}
      submit={preview.data ? submitText(preview.data) : t("Close for this time")}
    >
      <SelectField
        label={t("What is closed")}
        options={targets.map(({ key, name }) => [key, name] as const)}
        {...bind("target")}
      />
      <div class="columns">
        <DayField
          label={isNights ? t("First night") : t("First day")}
          min={today(zone)}
          value={first}
          onChange={next => change({ first: next, last: last === first || last < next ? next : last })}
        />
        {hasTimes && (
          <TimeField label={t("From")} day={first} empty={fromNow ? t("Now") : t("Start of day")} {...bind("start")} />
        )}
        <DayField label={isNights ? t("Last night ## of a period") : t("Last day")} min={first} {...bind("last")} />
        {hasTimes && <TimeField label={t("Until")} day={last} empty={t("End of day")} {...bind("end")} />}
      </div>
      <TextField
        label={t("Reason")}
        hint={t("It is in the e-mail about a cancellation.")}
        placeholder={request.units ? t("Repair") : kind === "sports_club" ? t("Rain") : t("Holiday")}
        required={request.units !== undefined}
        maxLength={120}
        {...bind("reason")}
      />
      <Loaded query={preview}>{affected => <AffectedList affected={affected} offers={offers} />}</Loaded>
      {takesOrders && <Clashes onlyOrders={closure} />}
    </Form>
  );
}

function CloseDialog(props: Props & { onClose: () => void }) {
  const { id: provider } = useProvider();
  const offers = useOffers();
  const units = useQuery(() => readAll("/v1/providers/{provider}/units", { provider }, page => page.units), [provider]);
  return (
    <Dialog title={t("Close for a time")} wide onClose={props.onClose}>
      <Loaded query={offers}>
        {all => (
          <Loaded query={units}>{named => <CloseForm {...props} offers={all.filter(hasDates)} units={named} />}</Loaded>
        )}
      </Loaded>
    </Dialog>
  );
}

export function CloseButton(props: Props) {
  const [isOpen, setOpen] = useState(false);
  return (
    <>
      <button type="button" onClick={() => setOpen(true)}>
        {t("Close for a time")}
      </button>
      {isOpen && <CloseDialog {...props} onClose={() => setOpen(false)} />}
    </>
  );
}

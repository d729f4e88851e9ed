// A booking, a hold or a place on the waiting list, taken at the desk or on the telephone.
import { useEffect, useRef, useState } from "preact/hooks";
import { ask, isRefusal, readAll, write } from "@/api/client";
import { useNames } from "@/api/names";
import { newCustomerId } from "@/api/new-customer";
import { isVenue, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import { useSession } from "@/api/session";
import type { Offer } from "@/api/types";
import { NewSeries } from "@/guest/series/new-series";
import { firstDayOf, hasSessions } from "@/guest/shared/items";
import { useNavigate, useQueryString, withQuery } from "@/lib/address";
import { clockOf, dayOf } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { useDebounced } from "@/lib/timers";
import { readGroupCustomers } from "@/owner/members/groups";
import { TableForm } from "@/restaurant/floor/table-form";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { MoneyField, SelectField, TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Empty, Loaded, Page } from "@/ui/page";
import { explain } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { holdText, holdTimes } from "../booking/endings";
import {
  byText,
  lengthText,
  momentText,
  readBooking,
  stages,
  unitWord,
  type Booking,
  type Item,
} from "../shared/bookings";
import { isUsableDay, useToday } from "../shared/days";
import { firstPeriod, ItemEditor } from "../shared/item-editor";
import { stepMinutes, useOffers } from "../shared/offers";
import { CancellationTerms, currentQuote, Overrides, Sum, type Quote } from "../shared/quote";
import { bookOnce, lastAttempt, Unanswered } from "./attempt";
import { ReturningGuests } from "./returning";

function Price({
  quote: { lines, total_minor, deposit_minor, cancellation, currency },
  offers,
}: {
  quote: Quote;
  offers: Offer[];
}) {
  return (
    <>
      <dl class="folio-sums">
        {lines.map((line, index) => (
          <Sum
            key={index}
            name={`${line.quantity} × ${line.name}${
              line.kind === "item" && line.from
                ? `, ${lengthText(
                    line,
                    offers.find(({ id }) => id === line.offer),
                  )}`
                : ""
            }`}
            minor={line.amount_minor}
            currency={currency}
          />
        ))}
        <Sum name={t("Total")} minor={total_minor} currency={currency} total />
        {deposit_minor ? <Sum name={t("Usual deposit")} minor={deposit_minor} currency={currency} /> : null}
      </dl>
      <CancellationTerms periods={cancellation} currency={currency} />
    </>
  );
}

interface Props {
  offers: Offer[];
  first: Offer;
  /** An earlier booking of the same guest. */
  earlier?: Booking;
}

function BookingForm({ offers, first, ...props }: Props) {
  const [earlier, setEarlier] = useState(props.earlier);
  const provider = useProvider();
  const navigate = useNavigate();
  const { user } = useSession();
  const [{ from, unit: clicked = "" }] = useQueryString();
  const [unit, setUnit] = useState(clicked);
  const start = isUsableDay(from?.slice(0, 10)) && !Number.isNaN(Date.parse(from ?? "")) ? from : undefined;
  const [items, setItems] = useState<Item[]>([{ offer: first.id, ...firstPeriod(first, start, provider.zone) }]);
  const { name = "", telephone = "", email = "", language } = earlier?.contact ?? {};
  const { draft, bind, change } = useDraft({
    name,
    telephone,
    email,
    note: "",
    code: "",
    holdMs: 0,
    venue: "",
    start_time: "",
    member: "",
  });
  const [unanswered, setUnanswered] = useState(() => lastAttempt(provider.id));
  const [repeating, setRepeating] = useState(false);
  const { data: members = [] } = useQuery(
    async () => (isVenue(provider) ? readGroupCustomers(provider.id) : []),
    [provider.id],
  );
  const nameOf = useNames();
  const [newId] = useState(newCustomerId);
  // A guest's own key opens everything of its customer, so a booking made without an account lends its id to no other.
  const isSameGuest = earlier && !earlier.guest && earlier.customer !== user && draft.name === name;
  const customer = draft.member || (isSameGuest ? earlier.customer : newId);
  const fields = useRef<HTMLDivElement>(null);
  useEffect(() => fields.current?.querySelector("input")?.focus(), []);

  const code = useDebounced(draft.code.trim());
  // Nobody agrees on a price for each quarter hour.
  const slotOffer = items.length === 1 ? offers.find(one => one.id === items[0]?.offer && one.slot_minutes) : undefined;
  const mayAgreeTotal = useSeesMoney() && !draft.holdMs;
  const [total, setTotal] = useState<number | undefined>(undefined);
  const agreed_total_minor = slotOffer && mayAgreeTotal ? total : undefined;
  const wanted = { customer, items, promotion_code: code || undefined, agreed_total_minor };
  const query = useQuery(() => ask("/v1/reservations/quote", {}, { ...wanted, mode: "book" }), [wanted], {
    keepPrevious: true,
  });
  const quote = code === draft.code.trim() ? currentQuote(query) : undefined;
  const soldOut = isRefusal(query.error, "SOLD_OUT") ? query.error.problem : undefined;
  const only = items.length === 1 ? items[0]?.offer : undefined;
  const { data: units = [] } = useQuery(
    async () =>
      only && isVenue(provider)
        ? readAll("/v1/providers/{provider}/units", { provider: provider.id, offer: only }, page => page.units)
        : [],
    [only],
  );
  const wantedUnit =
    (unit === clicked ? only === first.id : units.some(one => one.name === unit)) && unit ? unit : undefined;
  const word = unitWord(provider);

  const contact = {
    name: draft.name.trim(),
    telephone: draft.telephone.trim() || undefined,
    email: draft.email.trim() || undefined,
    language,
    venue: draft.venue.trim() || undefined,
    start_time: draft.start_time || undefined,
  };
  const repeatable = isVenue(provider) && items.length === 1 ? items.find(item => firstDayOf(item)) : undefined;
  const book = async () => {
    const how = soldOut
      ? ({ mode: "waitlist" } as const)
      : ({ mode: draft.holdMs ? "hold" : "book", hold_ttl_ms: draft.holdMs || undefined } as const);
    // A court is part of the booking and of its mail. A room or table is only assigned.
    const court = !soldOut && slotOffer?.kind === "sport" && (items[0]?.quantity ?? 1) === 1 ? wantedUnit : undefined;
    const body = { ...wanted, ...how, unit: court, contact, note: draft.note.trim() || undefined };
    const made = await bookOnce(provider.id, { ...body, expected_total_minor: quote?.total_minor }).finally(() =>
      setUnanswered(lastAttempt(provider.id)),
    );
    const known = draft.name === name && earlier?.guests?.[0];
    if (known)
      await write("patch", "/v1/reservations/{id}", { id: made.id }, { guests: [{ ...known, item: undefined }] }).catch(
        (error: unknown) => toast(explain(error), { danger: true }),
      );
    const status =
      made.stage === "held"
        ? holdText(made, provider.zone)
        : t("Status: {name}.", { name: stages()[made.stage ?? made.state].name });
    toast(t("The reference is {reference}. {status}", { reference: made.reference, status }));
    if (wantedUnit && !soldOut && !court) {
      await write(
        "post",
        "/v1/reservations/{id}/assign",
        { id: made.id },
        { units: [wantedUnit], stay: 1, lock: isVenue(provider) },
      ).catch((error: unknown) =>
        toast(sentences(t("It is booked, but not in {noun} {unit}.", { ...word, unit: wantedUnit }), explain(error)), {
          danger: true,
        }),
      );
    }
    navigate(staffUrl(provider, `/bookings/${made.id}`), true);
  };
  const chooseGuest = (booking: Booking) => {
    setEarlier(booking);
    change({ name: booking.name, telephone: booking.contact?.telephone ?? "", email: booking.contact?.email ?? "" });
  };
  const chooseMember = (member: string) => {
    const chosen = members.find(one => one.customer === member);
    const planOf = (item: Item) => {
      const day = firstDayOf(item, provider.zone) ?? "";
      const plans = offers.find(({ id }) => id === item.offer)?.rate_plans ?? [];
      const own = plans.find(plan =>
        chosen?.groups.some(({ group, last_day = day }) => group === plan.group && day <= last_day),
      );
      return (own ?? plans.find(plan => plan.code === item.rate_plan && !plan.group))?.code;
    };
    change({ member, name: draft.name || (chosen ? nameOf(chosen.login) : "") });
    setItems(items.map(item => ({ ...item, rate_plan: planOf(item) })));
  };
  if (unanswered) return <Unanswered attempt={unanswered} onDismiss={() => setUnanswered(null)} />;
  const verb = draft.holdMs ? t("Hold") : t("Book");
  const price = quote?.total_minor && money(quote.total_minor, quote.currency);
  const submit = price ? (draft.holdMs ? t("Hold for {price}", { price }) : t("Book for {price}", { price })) : verb;
  return (
    <div class="with-side">
      <Form
        onSubmit={book}
        submit={soldOut ? t("Put on the waiting list") : submit}
        disabled={!quote && !soldOut}
        class="card"
        buttons={
          repeatable && (
            <button
              type="button"
              disabled={Boolean(draft.holdMs || code) || agreed_total_minor !== undefined}
              onClick={event => event.currentTarget.form?.reportValidity() && setRepeating(true)}
            >
              {t("Repeat weekly")}
            </button>
          )
        }
      >
        <div class="columns desk-contact" ref={fields}>
          <TextField label={t("Name")} required maxLength={120} autocomplete="off" {...bind("name")} />
          <TextField label={t("Telephone")} type="tel" maxLength={40} autocomplete="off" {...bind("telephone")} />
          <TextField
            label={t("E-mail")}
            type="email"
            hint={t("For the confirmation.")}
            autocomplete="off"
            {...bind("email")}
          />
        </div>
        {provider.kind === "band" && (
          <div class="columns">
            <TextField label={t("Venue")} maxLength={200} {...bind("venue")} />
            <TextField label={t("Start time")} type="time" {...bind("start_time")} />
          </div>
        )}
        {members.length > 0 && (
          <SelectField
            label={t("Member")}
            hint={t("The booking appears in their account.")}
            options={[
              ["", t("Not a member")],
              ...members.map(one => [one.customer, nameOf(one.login)] as const).toSorted((a, b) => byText(a[1], b[1])),
            ]}
            value={draft.member}
            onChange={chooseMember}
          />
        )}
        <ItemEditor items={items} offers={offers} onChange={setItems} />
        <div class="columns">
          {units.length > 1 && (
            <SelectField
              label={word.Noun}
              options={[["", t("Whichever is free")], ...units.map(one => [one.name, one.name] as const)]}
              value={wantedUnit ?? ""}
              onChange={setUnit}
            />
          )}
          <TextField
            label={t("Note")}
            hint={t("The guest can read it.")}
            maxLength={1000}
            autocomplete="off"
            {...bind("note")}
          />
          {slotOffer && mayAgreeTotal && (
            <MoneyField label={t("Agreed price")} currency={slotOffer.currency} value={total} onChange={setTotal} />
          )}
          <TextField label={t("Promotion code")} minLength={3} maxLength={24} autocomplete="off" {...bind("code")} />
          <SelectField<number>
            label={t("Status")}
            options={[
              [0, t("Confirmed")],
              ...holdTimes().map(([ms, text]) => [ms, t("On hold for {text}", { text })] as const),
            ]}
            {...bind("holdMs")}
          />
        </div>
      </Form>
      <div class="stack">
        {" "}
        <section class="card stack" aria-label={t("Price")} aria-live="polite" aria-busy={query.loading}>
          <h2>{t("Price")}</h2>
          {wantedUnit && <p>{t("In {noun} {unit}.", { ...word, unit: wantedUnit })}</p>}
          <ErrorMessage error={query.error} />
          <Overrides reasons={quote?.overrides} />
          {soldOut?.next_free && (
            <p>{t("The same stay is free from {time}.", { time: momentText(soldOut.next_free, provider.zone) })}</p>
          )}
          {query.error === undefined && query.data && <Price quote={query.data} offers={offers} />}
        </section>
        <ReturningGuests name={draft.name} onChoose={chooseGuest} />
      </div>
      {repeating && repeatable && (
        <Dialog title={t("Series for {name}", { name: contact.name })} onClose={() => setRepeating(false)}>
          <NewSeries
            wanted={{ item: repeatable, unit: wantedUnit, customer }}
            details={{ contact, note: draft.note.trim() || undefined }}
            zone={provider.zone}
            onBooked={id => navigate(staffUrl(provider, `/bookings/${id}`), true)}
          />
        </Dialog>
      )}
    </div>
  );
}

const isTable = (offer: Offer) => offer.kind === "table" && stepMinutes(offer) !== undefined;

/** Tables have a form of their own. A business that also sells something else gets a link to the other form. */
function TradeForm({ offers, earlier }: { offers: Offer[]; earlier?: Booking }) {
  const provider = useProvider();
  const [{ offer, table, day, from, again }] = useQueryString();
  const today = useToday();
  const others = offers.filter(one => !isTable(one));
  const named = offers.find(({ id }) => id === (offer ?? earlier?.own[0]?.offer));
  const first =
    others.find(({ id }) => id === offer) ??
    others.find(one => one.state === "open" && !hasSessions(one)) ??
    others.find(({ state }) => state === "open") ??
    others[0];
  const hasTables = others.length < offers.length;
  const wantsTable = table !== undefined || (named ? isTable(named) : provider.kind === "restaurant");
  const link = (query: { offer?: string; table?: boolean }, text: string) => (
    <a class="button" href={withQuery(staffUrl(provider, "/new"), { ...query, again })}>
      {text}
    </a>
  );
  if (hasTables && (wantsTable || !first)) {
    const start = from?.includes("T") && !Number.isNaN(Date.parse(from)) ? from : undefined;
    return (
      <Page
        title={t("Book a table")}
        class="narrow"
        actions={first && link({ offer: first.id }, t("Book something else"))}
      >
        <TableForm
          day={start ? dayOf(start, provider.zone) : isUsableDay(day) ? day : today}
          time={start && clockOf(start, provider.zone)}
          contact={earlier?.contact}
        />
      </Page>
    );
  }
  return (
    <Page title={t("New booking")} class="desk-page" actions={hasTables && link({ table: true }, t("Book a table"))}>
      {first ? (
        <BookingForm offers={others} first={first} earlier={earlier} />
      ) : (
        <Empty>
          <Linked
            href={staffUrl(provider, "/settings")}
            text={t("There is nothing to book yet. The owner adds it in the <a>settings</a>.")}
          />
        </Empty>
      )}
    </Page>
  );
}

export default function NewBooking() {
  const provider = useProvider();
  const [{ again }] = useQueryString();
  const earlier = useQuery(
    async () => ({ booking: again ? await readBooking(again, provider.id) : undefined }),
    [again],
  );
  return (
    <Loaded query={useOffers()}>
      {offers => (
        <Loaded query={earlier}>
          {({ booking }) => <TradeForm key={location.search} offers={offers} earlier={booking} />}
        </Loaded>
      )}
    </Loaded>
  );
}

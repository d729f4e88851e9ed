// Closing for rain or a holiday: who is affected, the cancellation of their bookings, and opening again.
import { useState } from "preact/hooks";
import { ask, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Provider, Schemas } from "@/api/types";
import { dotted } from "@/guest/shared/items";
import { addDays, clockOf, timeAt, today } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Loaded, Table } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { periodText } from "../shared/bookings";
import { DayField } from "../shared/days";
import { businessDay } from "./business-day";

type Affected = Schemas["ClosureReply"];

const outcomes = () => ({
  cancelled: t("Is cancelled"),
  shortened: t("Loses this time"),
  kept: t("Stays: decide yourself"),
});

export const closingTitle = ({ kind }: Provider) =>
  kind === "sports_club" ? t("Close courts") : kind === "band" ? t("Take time off") : t("Close for a time");

const endedCount = ({ bookings }: Affected) => bookings.filter(({ outcome }) => outcome !== "kept").length;

function AffectedList({ affected: { bookings, remaining, kept }, offers }: { affected: Affected; offers: Offer[] }) {
  const provider = useProvider();
  const unlisted = remaining + kept - bookings.filter(({ outcome }) => outcome === "kept").length;
  if (bookings.length + unlisted === 0) return <p class="notice success">{t("No booking is affected.")}</p>;
  return (
    <>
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
                <td>{outcomes()[booking.outcome]}</td>
              </tr>
            );
          })}
        </tbody>
      </Table>
      {unlisted > 0 && (
        <p>{t("And {count, plural, one {# more booking} other {# more bookings}}.", { count: unlisted })}</p>
      )}
      <p class="notice warning">
        {t(
          "Nobody pays a fee for this. Online payments are refunded, and the diary lists what you have to hand back. Guests who gave an e-mail address are notified.",
        )}{" "}
        {t("Invoices for these bookings are reversed. Under Invoices, you see which ones need a replacement.")}
      </p>
    </>
  );
}

export function CloseDialog({ offers, day, onClose }: { offers: Offer[]; day: string; onClose: () => void }) {
  const provider = useProvider();
  const { zone } = provider;
  const params = { provider: provider.id };
  // What has been played today is not to be cancelled.
  const [start] = useState(day === today(zone) ? clockOf(new Date().toISOString(), zone) : "");
  const { draft, change, bind } = useDraft({
    first: day,
    start,
    last: day,
    end: "",
    reason: "",
    offers: offers.filter(offer => offer.kind !== "room").map(({ id }) => id),
  });
  // A hire without hours takes its calendar date, so a business day would reach into the next one's booking.
  const byDate = offers.some(
    one => draft.offers.includes(one.id) && one.bucket_kind === "night" && !one.use?.day_period,
  );
  const startOf = (date: string) => (byDate ? timeAt(date, "00:00", zone) : businessDay(provider, date).from);
  const closure = {
    starts_at: draft.start ? timeAt(draft.first, draft.start, zone) : startOf(draft.first),
    ends_at: draft.end ? timeAt(draft.last, draft.end, zone) : startOf(addDays(draft.last, 1)),
    offers: draft.offers,
  };
  const preview = useQuery(async () => {
    if (closure.offers.length === 0) throw new InputError(t("Choose what to close."));
    if (closure.ends_at <= closure.starts_at) throw new InputError(t("The end must be after the start."));
    return ask("/v1/providers/{provider}/closures/preview", params, closure);
  }, [closure]);
  const shortens = preview.data?.bookings.some(({ outcome }) => outcome === "shortened");
  const close = async () => {
    let ended = 0;
    let done: Affected;
    do {
      done = await write("post", "/v1/providers/{provider}/closures", params, {
        ...closure,
        reason: draft.reason.trim() || undefined,
      });
      ended += endedCount(done);
    } while (done.remaining > 0 && endedCount(done) > 0);
    const left = done.kept + done.remaining;
    toast(
      sentences(
        shortens
          ? t("Closed. {count, plural, one {# booking} other {# bookings}} shortened or cancelled.", { count: ended })
          : t("Closed. {count, plural, one {# booking} other {# bookings}} cancelled.", { count: ended }),
        left && t("{count, plural, one {# booking} other {# bookings}} left for you to decide.", { count: left }),
      ),
      { danger: left > 0 },
    );
    onClose();
  };
  const dependents = offers.filter(({ id }) => preview.data?.dependents?.includes(id)).map(({ name }) => name);
  const ending = preview.data ? endedCount(preview.data) + preview.data.remaining : 0;
  const endingText = shortens
    ? t("Close, and shorten or cancel {count, plural, one {# booking} other {# bookings}}", { count: ending })
    : t("Close and cancel {count, plural, one {# booking} other {# bookings}}", { count: ending });
  return (
    <Dialog title={closingTitle(provider)} wide onClose={onClose}>
      <Form
        danger
        onSubmit={close}
        disabled={!preview.data}
        submit={ending > 0 ? endingText : t("Close for this time")}
      >
        <TextField
          label={t("Reason")}
          hint={t("Guests see it.")}
          placeholder={provider.kind === "sports_club" ? t("Rain") : t("Holiday")}
          maxLength={120}
          {...bind("reason")}
        />
        <div class="columns">
          <DayField
            label={t("First day")}
            value={draft.first}
            onChange={first =>
              change({
                first,
                last: draft.last === draft.first || draft.last < first ? first : draft.last,
                start: draft.start === start ? "" : draft.start,
              })
            }
          />
          <TextField label={t("From")} hint={t("Empty: the start of the day.")} type="time" {...bind("start")} />
          <DayField label={t("Last day")} min={draft.first} {...bind("last")} />
          <TextField label={t("Until")} hint={t("Empty: the end of the day.")} type="time" {...bind("end")} />
        </div>
        {offers.length > 1 && (
          <fieldset>
            <legend>{t("What is closed")}</legend>
            <div class="row">
              {offers.map(({ id, name }) => (
                <Checkbox
                  key={id}
                  label={name}
                  value={draft.offers.includes(id)}
                  onChange={on =>
                    change({ offers: on ? [...draft.offers, id] : draft.offers.filter(other => other !== id) })
                  }
                />
              ))}
            </div>
            {dependents.length > 0 && (
              <p class="notice warning">
                {t("This also closes {names}, which cannot take place without it.", { names: dependents.join(", ") })}
              </p>
            )}
          </fieldset>
        )}
        {offers.some(offer => offer.units) && (
          <small>
            <Linked
              href={staffUrl(provider, "/plan")}
              text={
                provider.kind === "sports_club"
                  ? t("To close a single court, block it in the <a>plan</a>.")
                  : t("To close a single room, block it in the <a>plan</a>.")
              }
            />
          </small>
        )}
        <Loaded query={preview}>{affected => <AffectedList affected={affected} offers={offers} />}</Loaded>
      </Form>
    </Dialog>
  );
}

/** The coming closures, each once with all its offers. */
export function Closures({ offers }: { offers: Offer[] }) {
  const { id: provider, zone } = useProvider();
  const closures = new Map<string, Schemas["OfferClosure"] & { closed: Offer[] }>();
  for (const offer of offers)
    for (const closure of offer.closures ?? []) {
      const key = closure.starts_at + closure.ends_at;
      if (Date.parse(closure.ends_at) > Date.now())
        closures.set(key, { ...closure, closed: [...(closures.get(key)?.closed ?? []), offer] });
    }
  return (
    <>
      {[...closures]
        .sort(([a], [b]) => a.localeCompare(b))
        .map(([key, { starts_at, ends_at, reason, closed }]) => (
          <p key={key} class="notice row between">
            {dotted(
              t("Closed {period}", { period: periodText({ from: starts_at, to: ends_at }, zone) }),
              reason,
              closed.map(({ name }) => name).join(", "),
            )}
            <ActionButton
              class="small no-print"
              onClick={() =>
                write(
                  "post",
                  "/v1/providers/{provider}/closures",
                  { provider },
                  { starts_at, ends_at, offers: closed.map(({ id }) => id), reopen: true },
                )
              }
            >
              {t("Open again")}
            </ActionButton>
          </p>
        ))}
    </>
  );
}

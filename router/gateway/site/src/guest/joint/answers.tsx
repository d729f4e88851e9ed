// What the businesses have said: another price, a reason for declining, or that they withdraw.
import type { Reservation, Schemas } from "@/api/types";
import { isEmbedded } from "@/app/embedded";
import { daysBetween } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { hasFailedRefund, refundedOf, type Bill } from "../payment/bills";
import { useProviderNames } from "../shared/expand";
import {
  allItems,
  firstDayOf,
  isForEvents,
  postpone,
  providerOf,
  providersOf,
  type Expanded,
  type Item,
} from "../shared/items";
import { FinderLink } from "./finder-link";
import { Replacements } from "./replacements";

interface Props {
  booking: Reservation;
  expanded: Expanded;
  bills: Bill[];
  onMove: (items: Item[]) => void;
}

type Answer = Schemas["ProviderAnswer"];

function headline(
  { kind, asked_minor = 0, total_minor = 0 }: Answer,
  name: string | undefined,
  { currency, replaces, providers, withdrawn }: Reservation,
) {
  const prices = { price: money(total_minor, currency), asked: money(asked_minor, currency) };
  return {
    approved: t("{name} has approved.", { name }),
    offered: t("{name} offers {price} instead of {asked}.", { name, ...prices }),
    declined: t("{name} has declined.", { name }),
    // A desk that moves the booking itself also leaves the request.
    withdrew: replaces
      ? t("{name} is no longer part of this request.", { name })
      : providers || withdrawn
        ? t("{name} has withdrawn.", { name })
        : t("{name} has cancelled your booking.", { name }),
  }[kind];
}

function refundText(bills: Bill[], currency: string): string {
  const sum = (amountOf: (bill: Bill) => number) => bills.reduce((total, bill) => total + amountOf(bill), 0);
  const pending = sum(bill => bill.refunding_minor ?? 0);
  const refund = pending + sum(refundedOf);
  if (bills.some(hasFailedRefund))
    return t("{amount} is still owed to you, because a refund has failed.", { amount: money(pending, currency) });
  if (refund > 0) return t("{amount} is refunded to you.", { amount: money(refund, currency) });
  const [paid, owed] = [sum(bill => bill.paid_minor), sum(bill => bill.owed_minor)];
  return paid > 0 || owed > 0
    ? t("This business charges you {owed}, and you have paid it {paid}.", {
        owed: money(owed, currency),
        paid: money(paid, currency),
      })
    : t("This business charges you nothing.");
}

function Withdrawal({ provider, ...props }: Props & { provider: string }) {
  const { booking, expanded, bills } = props;
  const { state, withdrawn = [], currency } = booking;
  const items = allItems(booking);
  const remaining = state === "held" || state === "confirmed" ? items : [];
  const offerOf = (item: Item) => expanded.offers?.[item.offer];
  const dayOf = (item: Item) => firstDayOf(item, providerOf(item, expanded)?.zone);
  // The rest of an event may have moved to another day since.
  const eventDays = remaining.filter(item => isForEvents(offerOf(item))).flatMap(item => dayOf(item) ?? []);
  const onEventDay = (item: Item) => {
    const [day, next] = [dayOf(item), eventDays[0]];
    const isCovered = remaining.some(({ from = "", to = "" }) => day && from.slice(0, 10) <= day && day < to);
    return day && next && !isCovered && isForEvents(offerOf(item))
      ? postpone(item, daysBetween(day, next), providerOf(item, expanded)?.zone)
      : item;
  };
  const missing = [...withdrawn, ...items]
    .filter(item => offerOf(item)?.provider === provider)
    .map(onEventDay)
    .filter(
      item => !remaining.some(other => offerOf(other)?.kind === offerOf(item)?.kind && dayOf(other) === dayOf(item)),
    );
  return (
    <>
      <p>
        {refundText(
          bills.filter(bill => bill.provider === provider),
          currency,
        )}
      </p>
      {remaining.length > 0 && (
        <p>
          {t("What remains: {names}, for {price}.", {
            names: providersOf(remaining, expanded)
              .map(({ name }) => name)
              .join(", "),
            price: money(booking.total_minor, currency),
          })}
        </p>
      )}
      {!isEmbedded &&
        remaining.length > 0 &&
        missing.map((item, index) => <Replacements key={index} {...props} lost={item} />)}
    </>
  );
}

export function Answers(props: Props) {
  const { booking, expanded } = props;
  const { state, items, replaces } = booking;
  const isCurrent = ({ kind }: Answer) =>
    kind === "declined" || kind === "withdrew" || state === "held" || (kind === "approved" && state === "confirmed");
  const answers = booking.answers?.filter(isCurrent) ?? [];
  const names = useProviderNames(answers.map(({ provider }) => provider));
  const event = items.find(item => isForEvents(expanded.offers?.[item.offer]));
  if (!names) return null;
  return (
    <>
      {answers.map((answer, index) => (
        <section key={answer.provider} class="card stack">
          <h2>{headline(answer, names[index], booking)}</h2>
          {answer.reason && <p class="user-text">“{answer.reason}”</p>}
          {answer.waives_fee && <p>{t("It waives its fee for this change.")}</p>}
          {answer.kind === "withdrew" && !replaces && <Withdrawal {...props} provider={answer.provider} />}
          {answer.kind === "declined" && booking.providers && event && !replaces && !isEmbedded && (
            <FinderLink
              provider={booking.providers.find(id => id !== answer.provider)}
              from={firstDayOf(event, providerOf(event, expanded)?.zone)}
            />
          )}
        </section>
      ))}
    </>
  );
}

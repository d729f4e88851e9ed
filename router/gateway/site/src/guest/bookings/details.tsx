// What is booked, for whom, and where.
import { businessUrl } from "@/api/provider";
import type { Provider, Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { MapLink } from "@/ui/map-link";
import { ItemSummary, Telephone } from "../shared/item-summary";
import {
  allItems,
  dotted,
  offerAsSold,
  providerOf,
  providersOf,
  takesUnitsOf,
  timesOf,
  type Expanded,
  type Item,
} from "../shared/items";
import { EditContact } from "./edit-contact";
import { StageBadge, stageOf } from "./stage";

function Place({ provider }: { provider: Provider }) {
  return (
    <div class="stack tight">
      <h3>
        <a href={businessUrl(provider)}>{provider.name}</a>
      </h3>
      {provider.address && <MapLink address={provider.address} />}
      {provider.telephone && (
        <p>
          <Telephone number={provider.telephone} />
        </p>
      )}
    </div>
  );
}

/** Why the business is closed at the time of these items. */
function closureReasons(booking: Reservation, items: Item[], expanded: Expanded): string[] {
  const reasons = items.flatMap(item => {
    const offer = offerAsSold(booking, item, expanded.offers);
    if (!offer?.closures) return [];
    const { from, to } = timesOf(item, offer, providerOf(item, expanded)?.zone);
    return offer.closures
      .filter(one => Date.parse(one.starts_at) < Date.parse(to) && Date.parse(from) < Date.parse(one.ends_at))
      .flatMap(one => one.reason || []);
  });
  return [...new Set(reasons)];
}

export function Details({ booking, expanded }: { booking: Reservation; expanded: Expanded }) {
  const { stages, contact, note } = booking;
  const items = allItems(booking);
  const withdrawn = booking.withdrawn?.filter(gone => !items.some(item => item.offer === gone.offer)) ?? [];
  const isEnded = booking.state === "cancelled" || booking.state === "released";
  const unitsOf = ({ offer, from = "", to = "" }: Item) =>
    booking.assignments
      ?.filter(
        one => takesUnitsOf({ offer }, one.offer, expanded.offers) && (one.from ?? "") < to && from < (one.to ?? ""),
      )
      .flatMap(one => one.units)
      .join(", ");
  const summary = (item: Item) => (
    <ItemSummary
      item={item}
      unit={unitsOf(item)}
      offer={offerAsSold(booking, item, expanded.offers)}
      provider={providerOf(item, expanded)}
    />
  );
  return (
    <>
      <section class="card stack">
        <h2>{booking.replaces ? t("What you have asked for") : t("Your booking")}</h2>
        {items.map((item, index) => (
          <div key={index} class="row between">
            {summary(item)}
            {stages?.[index] && <StageBadge stage={stages[index]} />}
          </div>
        ))}
        {withdrawn.length > 0 && !booking.replaces && (
          <div class="notice warning stack">
            <strong>{t("The business has cancelled this part:")}</strong>
            {withdrawn.map(summary)}
          </div>
        )}
        {closureReasons(booking, isEnded ? items : withdrawn, expanded).map(reason => (
          <p key={reason} class="notice warning user-text">
            {dotted(t("Closed"), reason)}
          </p>
        ))}
        {contact?.name && (
          <div>
            <h3>{t("Booked for {name}", { name: contact.name })}</h3>
            <p class="muted user-text">{dotted(contact.email, contact.telephone)}</p>
          </div>
        )}
        {(booking.state === "confirmed" || booking.state === "held" || stageOf(booking) === "waiting") &&
          !booking.replaces && <EditContact booking={booking} />}
        {contact?.venue && (
          <p class="user-text">
            {t("Venue")}: {contact.venue}
          </p>
        )}
        {contact?.start_time && (
          <p>
            {t("Start time")}: {contact.start_time}
          </p>
        )}
        {note && <p class="user-text">“{note}”</p>}
      </section>
      <section class="card stack">
        <h2>{providersOf(items, expanded).some(({ kind }) => kind === "band") ? t("Contact") : t("Where")}</h2>
        {providersOf(items, expanded).map(provider => (
          <Place key={provider.id} provider={provider} />
        ))}
      </section>
    </>
  );
}

// A guest who picks a replacement on its own page is led back to the booking from which a business has withdrawn.
import { read, readAll, recentWrites } from "@/api/client";
import { logouts } from "@/api/login-change";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Reservation } from "@/api/types";
import { readSaved } from "@/account/saved";
import { isEmbedded } from "@/app/embedded";
import { useNavigate, useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import type { Basket } from "../shared/basket";
import { readExpanded } from "../shared/expand";
import { ItemSummary } from "../shared/item-summary";
import { allItems, firstDayOf, providerOf, type Expanded, type Item } from "../shared/items";
import { bookingUrl } from "../shared/unfinished";

interface Vacancy {
  booking: Reservation;
  /** The key of the link by which this tab has opened the booking. */
  key?: string;
}

/** The bookings that this tab has opened by a link, and those of the account. */
async function readOwn(user: string | undefined): Promise<Vacancy[]> {
  const prefix = `key:${logouts()}:`;
  const get = (id: string, guestKey?: string) => read("/v1/reservations/{id}", { id }, { guestKey });
  const opened = storage
    .names()
    .filter(name => name.startsWith(prefix) && Number(storage.get(`withdrawn:${name.slice(prefix.length)}`)) > 0)
    .map(async name => {
      const key = storage.get(name);
      const booking = await get(name.slice(prefix.length), key).catch(() => undefined);
      return booking ? [{ booking, key }] : [];
    });
  const listed = user
    ? [
        readAll("/v1/reservations", { stage: "confirmed", after: recentWrites() }, page => page.reservations),
        readSaved(user, false, get),
      ]
    : [];
  const ofAccount = listed.map(async list => (await list).map(booking => ({ booking })));
  return (await Promise.all([...opened, ...ofAccount])).flat();
}

async function findVacancy(item: Item, known: Expanded, user: string | undefined): Promise<Vacancy | null> {
  for (const vacancy of await readOwn(user)) {
    const { state, currency, withdrawn } = vacancy.booking;
    if (state !== "confirmed" || !withdrawn || currency !== known.offers?.[item.offer]?.currency) continue;
    const items = allItems(vacancy.booking);
    const expanded = await readExpanded(
      [...items, ...withdrawn].map(({ offer }) => offer),
      known,
    );
    const isAlike = (other: Item) => expanded.offers?.[other.offer]?.kind === expanded.offers?.[item.offer]?.kind;
    const dayOf = (one: Item) => firstDayOf(one, providerOf(one, expanded)?.zone);
    const thatDay = (all: Item[]) => all.filter(other => dayOf(other) === dayOf(item));
    if (withdrawn.some(isAlike) && thatDay([...items, ...withdrawn]).length > 0 && !thatDay(items).some(isAlike))
      return vacancy;
  }
  return null;
}

/** The booking that lacks the basket's only item. With ?separate in the address, there is none. */
export function useVacancy({ items }: Basket, expanded: Expanded) {
  const { user } = useSession();
  const [{ separate, wait }] = useQueryString();
  const [first] = items;
  const item =
    items.length === 1 && !separate && !wait && !isEmbedded && first && firstDayOf(first) ? first : undefined;
  return useQuery(async () => (item ? findVacancy(item, expanded, user) : null), [item, user], { keepPrevious: true });
}

const storageName = (id: string) => `joining:${id}`;

/** What the guest has picked for this booking on another page. It is returned once. */
export function takeJoining(id: string, kind: string): Item | undefined {
  const stored = storage.get(storageName(id));
  const picked = stored ? (JSON.parse(stored) as { item: Item; kind: string }) : undefined;
  if (picked?.kind !== kind) return undefined;
  storage.set(storageName(id), "");
  return picked.item;
}

export function JoinOffer({ vacancy, basket, expanded }: { vacancy: Vacancy; basket: Basket; expanded: Expanded }) {
  const navigate = useNavigate();
  const [, change] = useQueryString();
  const { id, reference = "" } = vacancy.booking;
  const [item] = basket.items;
  if (!item) return null;
  const offer = expanded.offers?.[item.offer];
  const join = () => {
    storage.set(storageName(id), JSON.stringify({ item, kind: offer?.kind }));
    navigate(bookingUrl(id, vacancy.key), true);
    basket.set([]);
  };
  return (
    <section class="card stack">
      <h2>{t("Your selection")}</h2>
      <ItemSummary item={item} offer={offer} provider={providerOf(item, expanded)} />
      <p>{t("A business has withdrawn from your booking {reference}. This can take its place.", { reference })}</p>
      <div class="row">
        <button class="primary" onClick={join}>
          {t("Add to my booking")}
        </button>
        <button class="quiet" onClick={() => change({ separate: true })}>
          {t("Book it separately")}
        </button>
      </div>
    </section>
  );
}

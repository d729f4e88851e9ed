// The bookings and orders of somebody with an account.
import type { ComponentChildren } from "preact";
import { readSaved } from "@/account/saved";
import { read, readAll, recentWrites } from "@/api/client";
import { usePages, useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Params, Provider, Reservation, Result } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { dayOf, formatTime, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Empty, Loaded, Page, PagedList, Photo } from "@/ui/page";
import {
  allItems,
  countedName,
  dotted,
  itemName,
  providerOf,
  providersOf,
  whenText,
  type Expanded,
} from "../shared/items";
import "../shared/shared.css";
import "./bookings.css";
import { OrderBadge, StageBadge, stageOf, type Stage } from "./stage";
import { BookingTabs } from "./tabs";

type Row = Reservation & { expanded?: Expanded; guestKey?: string };

const OPEN_STAGES: Stage[] = ["held", "requested", "waiting", "checked_in", "confirmed"];

const rowsOf = ({ reservations, expanded }: Result<"get", "/v1/reservations">): Row[] =>
  reservations.map(booking => ({ ...booking, expanded }));

const listParams = (): Params<"get", "/v1/reservations"> => ({ expand: ["offer", "provider"], after: recentWrites() });

const savedRows = (user?: string): Promise<Row[]> =>
  readSaved(user, false, (id, guestKey) =>
    read("/v1/reservations/{id}", { id, expand: ["offer", "provider"] }, { guestKey }).then(row => ({
      ...row,
      guestKey,
    })),
  );

/** Many businesses never check anybody in, so a confirmed booking also becomes a past one by its date. */
const isUpcoming = (row: Row) =>
  OPEN_STAGES.includes(stageOf(row)) &&
  allItems(row).some(item => {
    const zone = providerOf(item, row.expanded)?.zone;
    return stageOf(row) !== "confirmed" || !item.to?.includes("-") || dayOf(item.to, zone) >= today(zone);
  });

function Card(props: { url: string; providers: Provider[]; badge: ComponentChildren; total: string; lines: string[] }) {
  const photo = props.providers[0]?.photos?.[0];
  return (
    <article class="card guest-item guest-link-card">
      {photo && <Photo photo={photo} />}
      <div class="stack tight grow">
        <h2>
          <a href={props.url}>{props.providers.map(({ name }) => name).join(" + ") || t("View booking")}</a>
        </h2>
        {props.lines.map((line, index) => (
          <p key={index}>{line}</p>
        ))}
        <p class="row between">
          {props.badge}
          <strong>{props.total}</strong>
        </p>
      </div>
    </article>
  );
}

const bookingCard = ({ expanded, ...booking }: Row) => (
  <Card
    key={booking.id}
    url={`/bookings/${booking.id}`}
    providers={providersOf(allItems(booking), expanded)}
    badge={<StageBadge stage={stageOf(booking)} />}
    total={booking.total_minor > 0 ? money(booking.total_minor, booking.currency) : ""}
    lines={allItems(booking).map(item => {
      const offer = expanded?.offers?.[item.offer];
      const when = offer?.bucket_kind !== "pool" && whenText(item, offer?.kind, providerOf(item, expanded)?.zone);
      return dotted(itemName(item, offer), when);
    })}
  />
);

export async function readUpcoming(user?: string) {
  const lists = await Promise.all([
    savedRows(user),
    ...OPEN_STAGES.map(stage => readAll("/v1/reservations", { ...listParams(), stage }, rowsOf)),
  ]);
  const start = (row: Row) => row.items[0]?.from ?? "";
  const rows = new Map(lists.flat().map(row => [row.id, row]));
  return [...rows.values()].filter(isUpcoming).sort((a, b) => start(a).localeCompare(start(b)));
}

function Upcoming() {
  const { user } = useSession();
  const query = useQuery(() => readUpcoming(user), []);
  return (
    <Loaded query={query}>
      {rows =>
        rows.length > 0 ? (
          rows.map(bookingCard)
        ) : (
          <Empty>
            <p>{t("You have no upcoming bookings.")}</p>
            <p>
              {t(
                "Booked without an account? Open the link in your confirmation e-mail, and choose “Add to my account”.",
              )}
            </p>
            <a href="/">{t("Go to the search")}</a>
          </Empty>
        )
      }
    </Loaded>
  );
}

function Past() {
  const { user } = useSession();
  const pages = usePages(async page_token => {
    const page = await read("/v1/reservations", { ...listParams(), page_size: 20, page_token });
    const saved = page_token ? [] : await savedRows(user);
    return { rows: [...saved, ...rowsOf(page)].filter(row => !isUpcoming(row)), page_token: page.page_token };
  }, []);
  return (
    <PagedList pages={pages} empty={t("You have no past bookings.")}>
      {rows => rows.map(bookingCard)}
    </PagedList>
  );
}

function Orders() {
  const { user } = useSession();
  const pages = usePages(async page_token => {
    const page = await read("/v1/orders", { expand: ["provider"], after: recentWrites(), page_size: 20, page_token });
    const saved = page_token
      ? []
      : await readSaved(user, true, (id, guestKey) =>
          read("/v1/orders/{id}", { id, expand: ["provider"] }, { guestKey }),
        );
    const own = page.orders.map(order => ({ ...order, expanded: page.expanded }));
    const rows = [...saved, ...own].map(order => ({ order, provider: order.expanded?.providers?.[order.provider] }));
    return { rows, page_token: page.page_token };
  }, []);
  return (
    <PagedList pages={pages} empty={t("You have not ordered anything yet.")}>
      {rows =>
        rows.map(({ order, provider }) => (
          <Card
            key={order.id}
            url={`/orders/${order.id}`}
            providers={provider ? [provider] : []}
            badge={<OrderBadge state={order.state} />}
            total={money(order.total_minor, order.currency)}
            lines={[
              formatTime(order.wanted_at ?? order.created_at, provider?.zone),
              order.lines.map(line => countedName(line.name ?? "", line.quantity)).join(", "),
            ]}
          />
        ))
      }
    </PagedList>
  );
}

export default function Bookings() {
  const [{ show }] = useQueryString();
  return (
    <Page title={t("My bookings")} class="booking-list">
      <BookingTabs current={show ? `/bookings?show=${show}` : "/bookings"} />
      {show === "past" ? <Past /> : show === "orders" ? <Orders /> : <Upcoming />}
    </Page>
  );
}

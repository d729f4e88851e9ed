// The owner's page for the calendars of booking portals.
import { useState } from "preact/hooks";
import { read, readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { SettingsPage } from "@/owner/settings/frame";
import { Empty, Loaded, Table } from "@/ui/page";
import { Advanced } from "../parts/section";
import type { Calendar } from "./address";
import { ConflictList } from "./conflicts";
import { ConnectDialog, PortalDialog } from "./portal-form";
import { PortalRow } from "./portal-row";
import { Subscriptions } from "./subscriptions";
import { TitlesDialog } from "./titles";
import { useCalendars } from "./use-calendars";

function Portals({ calendars, offers }: { calendars: Calendar[]; offers: Offer[] }) {
  const [opened, setOpened] = useState<string | undefined>(undefined); // a calendar's id, or "new"
  const [titlesOf, setTitlesOf] = useState<string | undefined>(undefined); // a calendar's id
  const close = () => setOpened(undefined);
  const nightly = offers.filter(({ bucket_kind }) => bucket_kind === "night");
  const portals = calendars.filter(({ offer }) => offer);
  const offerOf = (calendar: Calendar) => offers.find(({ id }) => id === calendar.offer);
  const titleOf = (calendar: Calendar) =>
    `${calendar.name}, ${offerOf(calendar)?.name ?? t("archived room type")} ${calendar.unit ?? ""}`.trim();
  const edited = portals.find(({ id }) => id === opened);
  const titled = portals.find(({ id }) => id === titlesOf);
  return (
    <section class="stack">
      <div class="row between">
        <h2>{t("Booking portals")}</h2>
        <button type="button" class="primary" disabled={nightly.length === 0} onClick={() => setOpened("new")}>
          {t("Connect a portal")}
        </button>
      </div>
      <p class="muted">
        {t(
          "Portals read your calendar only every 1 to 12 hours. Until then they can sell a night that you have just sold. That cannot be prevented: you get a conflict here and on the Today page, and an e-mail.",
        )}
      </p>
      {portals.length === 0 ? (
        <Empty>
          {nightly.length === 0
            ? t("Add a room type that is sold by the night first.")
            : t("No portal is connected yet. Connect each listing on Airbnb, Booking.com or another portal once.")}
        </Empty>
      ) : (
        <Table label={t("Connected portals")}>
          <thead>
            <tr>
              <th>{t("Portal and room")}</th>
              <th>{t("Status")}</th>
              <th class="number">{t("Stays")}</th>
              <th>
                <span class="visually-hidden">{t("Actions")}</span>
              </th>
            </tr>
          </thead>
          <tbody>
            {portals.map(portal => (
              <PortalRow
                key={portal.id}
                calendar={portal}
                title={titleOf(portal)}
                onOpen={() => setOpened(portal.id)}
                onOpenTitles={() => setTitlesOf(portal.id)}
              />
            ))}
          </tbody>
        </Table>
      )}
      {opened === "new" && <ConnectDialog offers={nightly} onClose={close} onConnected={({ id }) => setOpened(id)} />}
      {edited && <PortalDialog calendar={edited} offer={offerOf(edited)} title={titleOf(edited)} onClose={close} />}
      {titled && <TitlesDialog calendar={titled} title={titleOf(titled)} onClose={() => setTitlesOf(undefined)} />}
    </section>
  );
}

export default function CalendarSettings() {
  const { id: provider, kind } = useProvider();
  const calendars = useCalendars();
  const offers = useQuery(() => readAll("/v1/offers", { provider }, page => page.offers), [provider]);
  const counted = calendars.data?.reduce((sum, calendar) => sum + calendar.conflicts, 0) ?? 0;
  const listed = useQuery(
    () => read("/v1/providers/{provider}/calendar-conflicts", { provider, overlaps: true, page_size: 1 }),
    [provider, counted],
  );
  return (
    <SettingsPage title={t("Calendars")}>
      {(counted > 0 || Boolean(listed.data?.conflicts.length)) && (
        <section class="stack">
          <h2>{t("Conflicts")}</h2>
          <ConflictList key={counted} />
        </section>
      )}
      <Loaded query={calendars}>
        {all => {
          const portals = <Loaded query={offers}>{sold => <Portals calendars={all} offers={sold} />}</Loaded>;
          return (
            <>
              {kind === "hotel" && portals}
              <Subscriptions calendars={all} />
              {kind !== "hotel" && (
                <Advanced about={t("booking portals")} open={all.some(({ offer }) => offer)}>
                  {portals}
                </Advanced>
              )}
            </>
          );
        }}
      </Loaded>
    </SettingsPage>
  );
}

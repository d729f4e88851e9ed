// One connection to a portal, with the result of its last fetch.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { formatTime } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { useLinkStopped } from "../parts/link";
import type { Calendar } from "./address";

function Status({ calendar }: { calendar: Calendar }) {
  const { zone } = useProvider();
  const { url, requested, fetched_at, synced_at, error, conflicts } = calendar;
  if (!url) return <Badge>{t("Export only")}</Badge>;
  return (
    <>
      {requested ? (
        <Badge tone="info">{t("Waiting for a fetch")}</Badge>
      ) : error ? (
        <Badge tone="warning">{t("Problem")}</Badge>
      ) : (
        conflicts === 0 && <Badge tone="success">{t("Up to date")}</Badge>
      )}{" "}
      {conflicts > 0 && (
        <Badge tone="danger">{conflicts === 1 ? t("1 conflict") : t("{conflicts} conflicts", { conflicts })}</Badge>
      )}
      {error && <small class="user-text">{error.charAt(0).toUpperCase() + error.slice(1)}.</small>}
      {fetched_at && <small>{t("Last fetch: {time}", { time: formatTime(fetched_at, zone) })}</small>}
      {error && synced_at && <small>{t("Last success: {time}", { time: formatTime(synced_at, zone) })}</small>}
    </>
  );
}

interface Props {
  calendar: Calendar;
  title: string;
  onOpen: () => void;
  onOpenTitles: () => void;
}

export function PortalRow({ calendar, title, onOpen, onOpenTitles }: Props) {
  const { id, url, empty, stays, key, maker } = calendar;
  const stopped = useLinkStopped(id, maker !== undefined);
  const fetchNow = (accept_empty = false) => write("post", "/v1/calendars/{id}/fetch", { id }, { accept_empty });
  async function acceptEmpty() {
    const text = t(
      "If the portal's calendar is still empty, its future bookings are cancelled here and go on sale again.",
    );
    if (await confirm({ title: t("Is the portal really empty?"), text, button: t("Free the dates"), danger: true }))
      await fetchNow(true);
  }
  return (
    <tr class="calendar-row">
      <th scope="row">{title}</th>
      <td class="calendar-status">
        {stopped && <Badge tone="danger">{t("Your link has stopped")}</Badge>}{" "}
        {key && !maker && <Badge>{t("Maker unknown")}</Badge>} <Status calendar={calendar} />
      </td>
      <td class="number">{stays}</td>
      <td>
        <div class="row end">
          {empty && <ActionButton onClick={acceptEmpty}>{t("It really is empty")}</ActionButton>}
          {url && (
            <ActionButton label={t("Fetch now: {title}", { title })} onClick={() => fetchNow()}>
              {t("Fetch now")}
            </ActionButton>
          )}
          {url && calendar.titles && (
            <button type="button" aria-label={t("Event titles: {title}", { title })} onClick={onOpenTitles}>
              {t("Event titles")}
            </button>
          )}
          <button type="button" aria-label={t("Links and settings: {title}", { title })} onClick={onOpen}>
            {t("Links and settings")}
          </button>
        </div>
      </td>
    </tr>
  );
}

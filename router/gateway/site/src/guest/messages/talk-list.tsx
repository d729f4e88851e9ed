import type { ComponentChildren } from "preact";
import { usePersonName } from "@/api/person-name";
import { staffUrl, useZone } from "@/api/provider";
import { dayOf, formatClock, formatShortDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Badge, Empty } from "@/ui/page";
import type { Talk } from "./talks";
import "../shared/shared.css";
import "./messages.css";

export const sentText = (time: string, zone: string | undefined) =>
  dayOf(time, zone) === today(zone)
    ? formatClock(time, zone)
    : `${formatShortDay(time, zone)}, ${formatClock(time, zone)}`;

export const bookingTitle = ({ title = "", is_order }: Pick<Talk, "title" | "is_order">, guest?: string) =>
  [guest, is_order ? t("Order {number}", { number: title }) : t("Booking {reference}", { reference: title })]
    .filter(Boolean)
    .join(" · ");

function TalkLink({ talk: { id, desk, booking, is_order, title, logins, guest_name } }: { talk: Talk }) {
  const people = usePersonName(!booking && logins.length === 1 ? logins[0] : undefined) ?? logins.join(", ");
  return (
    <a href={desk ? staffUrl(desk, `/messages/${id}`) : `/messages/${id}`}>
      {booking
        ? bookingTitle({ title, is_order }, guest_name)
        : desk
          ? people || t("Guest")
          : (title ?? (people || t("Conversation")))}
    </a>
  );
}

/** Conversations: the unread ones first, and then the most recent. */
export function TalkList({ talks, empty }: { talks: Talk[]; empty: ComponentChildren }) {
  const zone = useZone();
  if (talks.length === 0) return <Empty>{empty}</Empty>;
  return (
    <ul class="plain-list stack tight">
      {talks
        .toSorted(
          (a, b) => Math.sign(b.unread) - Math.sign(a.unread) || Date.parse(b.changed_at) - Date.parse(a.changed_at),
        )
        .map(talk => (
          <li key={`${talk.id} ${talk.desk?.id}`} class="card stack tight guest-link-card">
            <div class="row between">
              <h2>
                <TalkLink talk={talk} />
              </h2>
              <span class="row">
                {talk.unread > 0 && <Badge tone="info">{t("{count} unread", { count: talk.unread })}</Badge>}
                <small>
                  {talk.desk && `${talk.desk.name} · `}
                  {sentText(talk.changed_at, zone)}
                </small>
              </span>
            </div>
            <p class="muted message-preview">
              {talk.latest?.business && `${talk.latest.business}: `}
              {talk.latest?.text}
            </p>
          </li>
        ))}
    </ul>
  );
}

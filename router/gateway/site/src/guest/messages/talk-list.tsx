import type { ComponentChildren } from "preact";
import { useZone } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { dayOf, formatClock, formatShortDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Badge, Empty } from "@/ui/page";
import "../shared/shared.css";
import "./messages.css";

type Talk = Schemas["Talk"];

interface Props {
  talks: Talk[];
  /** The address below which the conversations are. */
  base: string;
  nameOf: (talk: Talk) => string;
  empty: ComponentChildren;
}

export const sentText = (time: string, zone: string | undefined) =>
  dayOf(time, zone) === today(zone)
    ? formatClock(time, zone)
    : `${formatShortDay(time, zone)}, ${formatClock(time, zone)}`;

export const bookingTitle = (reference = "") => t("Booking {reference}", { reference });

/** Conversations, the most recent first. */
export function TalkList({ talks, base, nameOf, empty }: Props) {
  const zone = useZone();
  if (talks.length === 0) return <Empty>{empty}</Empty>;
  return (
    <ul class="plain-list stack tight">
      {talks
        .toSorted((a, b) => Date.parse(b.changed_at) - Date.parse(a.changed_at))
        .map(talk => (
          <li key={talk.id} class="card stack tight guest-link-card">
            <div class="row between">
              <h2>
                <a href={`${base}/${talk.id}`}>{talk.booking ? bookingTitle(talk.title) : nameOf(talk)}</a>
              </h2>
              <span class="row">
                {talk.unread > 0 && <Badge tone="info">{t("{count} unread", { count: talk.unread })}</Badge>}
                <small>{sentText(talk.changed_at, zone)}</small>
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

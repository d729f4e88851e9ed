import type { ComponentChildren } from "preact";
import type { Schemas } from "@/api/types";
import { dayOf, formatClock, formatShortDay, localZone, today } from "@/lib/dates";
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

export const sentText = (time: string) =>
  dayOf(time, localZone) === today(localZone)
    ? formatClock(time, localZone)
    : `${formatShortDay(time, localZone)}, ${formatClock(time, localZone)}`;

/** Conversations, the most recent first. */
export function TalkList({ talks, base, nameOf, empty }: Props) {
  if (talks.length === 0) return <Empty>{empty}</Empty>;
  return (
    <ul class="plain-list stack tight">
      {talks
        .toSorted((a, b) => Date.parse(b.changed_at) - Date.parse(a.changed_at))
        .map(talk => (
          <li key={talk.id} class="card stack tight guest-link-card">
            <div class="row between">
              <h2>
                <a href={`${base}/${talk.id}`}>{nameOf(talk)}</a>
              </h2>
              <span class="row">
                {talk.unread > 0 && <Badge tone="info">{t("{count} unread", { count: talk.unread })}</Badge>}
                <small>{sentText(talk.changed_at)}</small>
              </span>
            </div>
            <p class="muted message-preview">{talk.latest?.text}</p>
          </li>
        ))}
    </ul>
  );
}

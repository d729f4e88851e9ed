// One line for each thing that waits, with a link to where it is done.
import { useContext } from "preact/hooks";
import { usePersonName } from "@/api/person-name";
import { staffUrl, useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { sentText } from "@/guest/messages/talk-list";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { InboxContext } from "./use-inbox";
import "./inbox.css";

type Item = Schemas["InboxItem"];

const BRIEF_ROWS = 5;

const wording = (): Record<Item["kind"], [what: string, action: string]> => ({
  request: [t("New request"), t("Answer the request")],
  order: [t("New order"), t("Open the order")],
  message: [t("Unread message"), t("Read and reply")],
  refund: [t("Refund to hand back"), t("Open the payment")],
  conflict: [t("Conflict with a portal"), t("See the conflicts")],
  delivery: [t("Delivery"), t("Open the order")],
});

function pathOf({ reservation, order, conversation }: Item) {
  if (conversation) return `/messages/${conversation}`;
  return order ? `/orders/${order}` : reservation ? `/bookings/${reservation}` : "/calendars";
}

function Line({ item }: { item: Item }) {
  const provider = useProvider();
  const { kind, name, login, text, amount_minor, currency, since_at } = item;
  const author = usePersonName(name ? undefined : login);
  const [what, action] = wording()[kind];
  return (
    <li>
      <strong>{what}</strong>
      <span>
        {[name ?? author, amount_minor && currency && money(amount_minor, currency), text].filter(Boolean).join(" · ")}
      </span>
      <small>{since_at && sentText(since_at, provider.zone)}</small>
      <a class="button small" href={staffUrl(provider, pathOf(item))}>
        {action}
      </a>
    </li>
  );
}

/** `without` is the kind that the page shows anyway. A `brief` list leaves the rest to the inbox. */
export function NeedsYou({ brief = false, without }: { brief?: boolean; without?: Item["kind"] }) {
  const provider = useProvider();
  const { data } = useContext(InboxContext);
  const items = data?.items.filter(({ kind }) => kind !== without) ?? [];
  const shown = brief ? items.slice(0, BRIEF_ROWS) : items;
  const rest = `${items.length - shown.length}${data?.more ? "+" : ""}`;
  if (items.length === 0) return null;
  return (
    <section class="needs-you no-print" aria-label={t("Needs you")}>
      <h2>{t("Needs you")}</h2>
      <ul class="plain-list">
        {shown.map((item, index) => (
          <Line key={index} item={item} />
        ))}
      </ul>
      {shown.length < items.length ? (
        <a href={staffUrl(provider, "/messages")}>{t("{count} more", { count: rest })}</a>
      ) : (
        data?.more && <p>{t("More will appear when these are done.")}</p>
      )}
    </section>
  );
}

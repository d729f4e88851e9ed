// Links with which staff see the bookings in a calendar program.
import { write } from "@/api/client";
import { useNames } from "@/api/names";
import { useProvider } from "@/api/provider";
import { useSession } from "@/api/session";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { type Calendar, ExportAddress, newKey } from "./address";

function Subscription({ calendar }: { calendar: Calendar }) {
  const { id } = calendar;
  const nameOf = useNames();
  const name = /\.\d{6}$/.test(calendar.name) ? nameOf(calendar.name) : calendar.name; // a generated login
  async function remove() {
    const text = t("Calendar programs that use this link get no more bookings.");
    if (
      await confirm({
        title: t("Delete the link of {name}?", { name }),
        text,
        button: t("Delete the link"),
        danger: true,
      })
    )
      await write("delete", "/v1/calendars/{id}", { id });
  }
  return (
    <div class="card calendar-address">
      <ExportAddress calendar={calendar} label={t("Link of {name}", { name })} />
      <ActionButton label={t("Delete the link of {name}", { name })} onClick={remove}>
        {t("Delete")}
      </ActionButton>
    </div>
  );
}

/** The server shows a link's key only to its own member and to owners. */
export function Subscriptions({ calendars }: { calendars: Calendar[] }) {
  const { id: provider } = useProvider();
  const name = (useSession().login ?? t("Staff")).slice(0, 30);
  const links = calendars.filter(({ offer, key }) => !offer && key);
  return (
    <section class="stack">
      <h2>{t("Bookings in your own calendar")}</h2>
      <p class="muted">
        {t(
          "Subscribe to a link in Google Calendar, Outlook or Apple Calendar. It shows the guests' names, so keep it to yourself.",
        )}
      </p>
      {links.map(calendar => (
        <Subscription key={calendar.id} calendar={calendar} />
      ))}
      {!links.some(link => link.name === name) && (
        <div>
          <ActionButton onClick={() => write("post", "/v1/calendars", {}, { provider, name, key: newKey() })}>
            {t("Create my link")}
          </ActionButton>
        </div>
      )}
    </section>
  );
}

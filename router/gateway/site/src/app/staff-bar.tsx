// The navigation of the staff pages. On a phone it is the only menu, and so has the header's links too.
import { useContext } from "preact/hooks";
import { businessUrl, staffUrl, useProvider } from "@/api/provider";
import { RoleContext } from "@/api/role";
import { DeskTools } from "@/desk/bookings/desk-tools";
import { countText, InboxContext } from "@/desk/inbox/use-inbox";
import { t } from "@/lib/i18n";
import { useFoldedMenu } from "./folded-menu";
import { UserLinks } from "./header";
import { pageNames, type StaffPage, type StaffPages } from "./staff-pages";
import "./staff-bar.css";

const Count = ({ text }: { text: string }) => (
  <>
    {text && (
      <>
        {" "}
        <span class="nav-count">{text}</span>
      </>
    )}
  </>
);

export function StaffBar({ pages: { main, more }, section }: { pages: StaffPages; section: string }) {
  const provider = useProvider();
  const role = useContext(RoleContext);
  const inbox = useContext(InboxContext);
  const menu = useFoldedMenu();
  const further = useFoldedMenu();
  const names = pageNames(provider);
  const counts: Partial<Record<StaffPage, string>> = {
    messages: countText(inbox, "total"),
    kitchen: countText(inbox, "orders"),
    deliveries: countText(inbox, "deliveries"),
  };
  const unread = inbox.data?.items.filter(({ kind }) => kind === "message").length;
  const labels: typeof counts = {
    messages: unread ? `${names.messages} ${counts.messages}, ${t("{count} unread", { count: unread })}` : undefined,
  };
  const link = (page: StaffPage) => (
    <a
      key={page}
      aria-label={labels[page]}
      title={labels[page]}
      href={staffUrl(provider, `/${page}`)}
      aria-current={page === section ? "page" : undefined}
    >
      {names[page]}
      <Count text={counts[page] ?? ""} />
    </a>
  );
  return (
    <div class="staff-bar no-print">
      <a class="staff-name" href={businessUrl(provider)}>
        {provider.name}
      </a>
      <button type="button" class="staff-menu-button" {...menu}>
        {t("Menu ## of pages")}
        <Count text={countText(inbox, "total")} />
      </button>
      <div class="staff-menu">
        <nav aria-label={t("Staff pages")}>
          {main.map(link)}
          {more.length > 0 && (
            <div class="staff-more">
              <button type="button" {...further}>
                {t("More")}
              </button>
              <div>{more.map(link)}</div>
            </div>
          )}
          {role === "owner" && link("settings")}
        </nav>
        {(role === "owner" || role === "staff" || role === "waiter") && <DeskTools section={section} />}
        {menu["aria-expanded"] && (
          <nav class="staff-user" aria-label={t("Account")}>
            <UserLinks />
          </nav>
        )}
      </div>
    </div>
  );
}

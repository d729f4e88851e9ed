// The staff pages of one business: its tabs, and the event feed that keeps them current.
import { useLocation } from "preact-iso/router";
import { isRefusal } from "@/api/client";
import { Live } from "@/api/live";
import { businessUrl, isVenue, ProviderContext, readProvider, readProviderId, staffUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readRole, RoleContext, type Role } from "@/api/role";
import { useSession } from "@/api/session";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { useTrades, type Trades } from "@/restaurant/trades";
import { DeskTools } from "@/desk/bookings/desk-tools";
import { Loaded, Page, Tabs } from "@/ui/page";
import { staffRoutes } from "./routes";
import { Redirect, Routes, type PageProps } from "./routing";
import { SuspensionNotice } from "./suspension";

function tabsOf(provider: Provider, role: Role, trades: Trades): [path: string, text: string][] {
  if (role === "housekeeper") return [["/housekeeping", t("Housekeeping")]];
  if (role === "waiter")
    return tabsOf(provider, "staff", trades).filter(([path]) =>
      /^\/(tables|kitchen|dishes|orders|bookings)$/.test(path),
    );
  const { kind } = provider;
  const desk = role === "owner" || role === "staff";
  const restaurant = kind === "restaurant";
  const tabs: [shown: boolean, path: string, text: string][] = [
    [desk && isVenue(provider), "/diary", t("Diary")],
    [desk && !restaurant, "/today", t("Today")],
    [desk && !restaurant && kind !== "band", "/plan", kind === "hotel" ? t("Room plan") : t("Plan")],
    [desk && trades.tables, "/tables", t("Tables")],
    [role === "kitchen" || (desk && trades.dishes), "/kitchen", t("Kitchen")],
    [role === "kitchen" || (desk && trades.dishes), "/dishes", t("Dishes")],
    [role === "kitchen" || (desk && trades.dishes), "/orders", t("Orders")],
    [role === "courier" || role === "kitchen" || (desk && trades.dishes), "/deliveries", t("Deliveries")],
    [desk, "/bookings", t("Bookings")],
    [desk && kind === "hotel", "/housekeeping", t("Housekeeping")],
    [desk && !restaurant, "/rates", t("Rates")],
    [desk && isVenue(provider) && kind !== "band", "/members", t("Members")],
    [desk, "/invoices", t("Invoices")],
    [desk, "/till", t("Till")],
    [desk, "/messages", t("Messages")],
    [desk, "/reports", t("Reports")],
    [role === "staff" || (desk && restaurant), "/calendars", t("Calendars")], // other owners have them in the settings
    [role === "owner", "/settings", t("Settings")],
  ];
  return tabs.filter(([shown]) => shown).map(([, path, text]) => [path, text]);
}

function Workplace({ provider, role }: { provider: Provider; role: Role }) {
  const { path } = useLocation();
  const section = path.split("/")[3];
  const trades = useTrades(provider, section);
  const tabs = tabsOf(provider, role, trades).map(([to, text]): [string, string] => [staffUrl(provider, to), text]);
  if (!section && tabs[0]) return <Redirect to={tabs[0][0]} />;
  return (
    <ProviderContext.Provider value={provider}>
      <RoleContext.Provider value={role}>
        <div class="staff-bar no-print">
          <a class="staff-name" href={businessUrl(provider)}>
            {provider.name}
          </a>
          <Tabs label={t("Staff pages")} tabs={tabs} current={staffUrl(provider, `/${section}`)} />
          {(role === "owner" || role === "staff") && <DeskTools />}
        </div>
        <SuspensionNotice />
        <Live about={provider.id} background={section === "kitchen"}>
          <Routes routes={staffRoutes} depth={2} />
        </Live>
      </RoleContext.Provider>
    </ProviderContext.Provider>
  );
}

export default function StaffFrame({ name }: PageProps<"name">) {
  const session = useSession();
  const query = useQuery(async () => {
    const id = await readProviderId(name);
    const [provider, role] = await Promise.all([readProvider(id), readRole(id, session)]);
    return { provider, role };
  }, [name, session.user]);
  if (isRefusal(query.error, "FACTOR_REQUIRED"))
    return (
      <Page title={t("This business requires two-step login")} class="narrow">
        <p>
          <a href="/account">{t("Turn on two-step login for your own account first.")}</a>
        </p>
      </Page>
    );
  return (
    <Loaded query={query}>
      {({ provider, role }) =>
        role ? (
          <Workplace provider={provider} role={role} />
        ) : (
          <Page title={t("You do not work for {name}", { name: provider.name })} class="narrow">
            <p>{t("Ask its owner to add your login, {login}, to the staff.", { login: session.login })}</p>
          </Page>
        )
      }
    </Loaded>
  );
}

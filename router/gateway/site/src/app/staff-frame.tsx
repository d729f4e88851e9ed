// The staff pages of one business: its tabs, and the event feed that keeps them current.
import { useLocation } from "preact-iso/router";
import { Live } from "@/api/live";
import { businessUrl, isVenue, ProviderContext, readProvider, readProviderId, staffUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readRole, RoleContext, type Role } from "@/api/role";
import { useSession } from "@/api/session";
import type { Provider } from "@/api/types";
import { useTrades, type Trades } from "@/restaurant/trades";
import { DeskTools } from "@/desk/bookings/desk-tools";
import { Loaded, Page, Tabs } from "@/ui/page";
import { staffRoutes } from "./routes";
import { Redirect, Routes, type PageProps } from "./routing";

function tabsOf(provider: Provider, role: Role, trades: Trades): [path: string, text: string][] {
  const { kind } = provider;
  const desk = role === "owner" || role === "staff";
  const restaurant = kind === "restaurant";
  const tabs: [shown: boolean, path: string, text: string][] = [
    [desk && isVenue(provider), "/diary", "Diary"],
    [desk && !restaurant, "/today", "Today"],
    [desk && !restaurant && kind !== "band", "/plan", kind === "hotel" ? "Room plan" : "Plan"],
    [desk && trades.tables, "/tables", "Tables"],
    [role === "kitchen" || (desk && trades.dishes), "/kitchen", "Kitchen"],
    [role === "kitchen" || (desk && trades.dishes), "/dishes", "Dishes"],
    [role === "kitchen" || (desk && trades.dishes), "/orders", "Orders"],
    [role === "courier" || role === "kitchen" || (desk && trades.dishes), "/deliveries", "Deliveries"],
    [desk, "/bookings", "Bookings"],
    [desk && kind === "hotel", "/housekeeping", "Housekeeping"],
    [desk && !restaurant, "/rates", "Rates"],
    [desk && isVenue(provider) && kind !== "band", "/members", "Members"],
    [desk, "/messages", "Messages"],
    [desk, "/reports", "Reports"],
    [role === "staff" || (desk && restaurant), "/calendars", "Calendars"], // other owners have them in the settings
    [role === "owner", "/settings", "Settings"],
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
          <Tabs label="Staff pages" tabs={tabs} current={staffUrl(provider, `/${section}`)} />
          {(role === "owner" || role === "staff") && <DeskTools />}
        </div>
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
  return (
    <Loaded query={query}>
      {({ provider, role }) =>
        role ? (
          <Workplace provider={provider} role={role} />
        ) : (
          <Page title={`You do not work for ${provider.name}`} class="narrow">
            <p>Ask its owner to add your login, {session.login}, to the staff.</p>
          </Page>
        )
      }
    </Loaded>
  );
}

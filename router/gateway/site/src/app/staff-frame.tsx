// The staff pages of one business: its navigation, and the event feed that keeps them current.
import { useLocation } from "preact-iso/router";
import { AskOwner } from "@/account/ask-owner";
import { isRefusal } from "@/api/client";
import { Live } from "@/api/live";
import { ProviderContext, readProvider, readProviderId, staffUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readMembership, RoleContext, SeesMoneyContext, type Membership } from "@/api/role";
import { useSession } from "@/api/session";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { useTrades } from "@/restaurant/trades";
import { NeedsYou } from "@/desk/inbox/needs-you";
import { InboxContext, useInbox } from "@/desk/inbox/use-inbox";
import { Loaded, Loading, Page } from "@/ui/page";
import { refusingBusiness } from "@/ui/refusals";
import { staffRoutes } from "./routes";
import { Redirect, Routes, type PageProps } from "./routing";
import { StaffBar } from "./staff-bar";
import { hasPage, staffPages, type StaffPages } from "./staff-pages";
import { SuspensionNotice } from "./suspension";

/** Inside <Live>, so that no change falls between the feed's position and the first read of the inbox. */
function Pages({ pages, section }: { pages: StaffPages; section: string }) {
  const inbox = useInbox();
  const isLanding = useLocation().path.split("/").length === 4 && section === pages.main[0];
  return (
    <InboxContext.Provider value={inbox}>
      <StaffBar pages={pages} section={section} />
      <SuspensionNotice />
      {isLanding && section !== "deliveries" && (
        <NeedsYou brief={pages.main.includes("messages")} without={section === "kitchen" ? "order" : undefined} />
      )}
      <Routes routes={staffRoutes} depth={2} />
    </InboxContext.Provider>
  );
}

function Workplace({ provider, member }: { provider: Provider; member: Membership }) {
  const segments = useLocation().path.split("/").slice(3);
  const [section] = segments;
  refusingBusiness.zone = provider.zone;
  const trades = useTrades(provider, section);
  const pages = staffPages(provider, member, trades);
  if (!section || !hasPage(provider, member, segments.join("/")))
    return trades ? <Redirect to={staffUrl(provider, `/${pages.main[0]}`)} /> : <Loading />;
  return (
    <ProviderContext.Provider value={provider}>
      <RoleContext.Provider value={member.role}>
        <SeesMoneyContext.Provider value={member.seesMoney}>
          <Live about={provider.id} background={section === "kitchen"}>
            <Pages pages={pages} section={section} />
          </Live>
        </SeesMoneyContext.Provider>
      </RoleContext.Provider>
    </ProviderContext.Provider>
  );
}

export default function StaffFrame({ name }: PageProps<"name">) {
  const session = useSession();
  const query = useQuery(async () => {
    const id = await readProviderId(name);
    const [provider, member] = await Promise.all([readProvider(id), readMembership(id, session)]);
    return { provider, member };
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
      {({ provider, member }) =>
        member ? (
          <Workplace provider={provider} member={member} />
        ) : (
          <Page title={t("You do not work for {name}", { name: provider.name })} class="narrow">
            <p>
              <AskOwner />
            </p>
          </Page>
        )
      }
    </Loaded>
  );
}

import "./ui/base.css";
import "./ui/components.css";
import "./app/frame.css";
import { render } from "preact";
import { LocationProvider } from "preact-iso/router";
import { expireHandover } from "./account/handover";
import { read } from "./api/client";
import { logouts } from "./api/login-change";
import { App } from "./app/app";
import { isEmbedded } from "./app/embedded";
import { openOutsideLinksInTabs } from "./app/outside";
import { routes, staffRoutes } from "./app/routes";
import { Broken, preload } from "./app/routing";
import { loadLanguage, preferredLanguage } from "./lib/i18n";
import { forgetVisitor } from "./lib/storage";
import { loadStaffWordings } from "./ui/refusals";

// After a logout, neither the browser's cache for Back nor another tab keeps showing the user's page.
const logoutsAtStart = logouts();
for (const event of ["pageshow", "storage"])
  addEventListener(event, () => {
    if (logouts() === logoutsAtStart) return;
    forgetVisitor();
    location.reload();
  });
expireHandover();
if (isEmbedded) openOutsideLinksInTabs();
// A staff page's code would otherwise wait for the session, the provider, the role and the feed, one after the other.
if (preload(routes)?.startsWith("/staff/")) preload(staffRoutes, 2);
try {
  const [session] = await Promise.all([
    read("/v1/session", {}),
    loadLanguage(preferredLanguage()),
    loadStaffWordings(),
  ]);
  render(
    <LocationProvider>
      <App firstSession={session} />
    </LocationProvider>,
    document.body,
  );
} catch {
  render(<Broken />, document.body);
}

import "./ui/base.css";
import "./ui/components.css";
import "./app/frame.css";
import { render } from "preact";
import { LocationProvider } from "preact-iso/router";
import { read } from "./api/client";
import { App } from "./app/app";
import { isEmbedded } from "./app/embedded";
import { followOldLink } from "./app/old-links";
import { openOutsideLinksInTabs } from "./app/outside";
import { Broken } from "./app/routing";
import { loadLanguage, preferredLanguage } from "./lib/i18n";

if (isEmbedded) openOutsideLinksInTabs();
try {
  const [session] = await Promise.all([read("/v1/session", {}), loadLanguage(preferredLanguage()), followOldLink()]);
  render(
    <LocationProvider>
      <App firstSession={session} />
    </LocationProvider>,
    document.body,
  );
} catch {
  render(<Broken />, document.body);
}

// What the desk needs of calendars: the conflicts, and a link for its own calendar program.
import { useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";
import { ConflictList } from "./conflicts";
import { Subscriptions } from "./subscriptions";
import { useCalendars } from "./use-calendars";

export default function DeskCalendars() {
  const { kind } = useProvider();
  const calendars = useCalendars();
  return (
    <Page title={t("Calendars")}>
      {kind !== "restaurant" && (
        <section class="stack">
          <h2>{t("Conflicts with booking portals")}</h2>
          <ConflictList />
        </section>
      )}
      <Loaded query={calendars}>{all => <Subscriptions calendars={all} />}</Loaded>
    </Page>
  );
}

import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";
import { TalkList } from "./talk-list";
import { readAllTalks } from "./talks";

export default function Inbox() {
  const talks = useQuery(readAllTalks, [], { refreshMs: 10_000 });
  const compose = (
    <a class="button" href="/messages/new">
      {t("Write to a person")}
    </a>
  );
  return (
    <Page title={t("Messages")} class="messages" actions={compose}>
      <Loaded query={talks}>
        {all => (
          <TalkList
            talks={all}
            empty={t("You have no messages. To write to a business, open its page or your booking.")}
          />
        )}
      </Loaded>
    </Page>
  );
}

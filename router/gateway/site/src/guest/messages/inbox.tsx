import { readAll } from "@/api/client";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";
import { TalkList } from "./talk-list";

export default function Inbox() {
  const talks = useQuery(() => readAll("/v1/conversations", {}, page => page.conversations), [], { refreshMs: 10_000 });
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
            talks={all.filter(talk => talk.latest || !talk.booking)}
            base="/messages"
            nameOf={({ title, logins }) => title ?? (logins.join(", ") || t("Conversation"))}
            empty={t("You have no messages. To write to a business, open its page or your booking.")}
          />
        )}
      </Loaded>
    </Page>
  );
}

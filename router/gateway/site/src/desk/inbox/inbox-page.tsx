// Everything that waits for the business, its conversations with guests, and the user's own.
import { useContext } from "preact/hooks";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { TalkList } from "@/guest/messages/talk-list";
import { readDeskTalks, readOwnTalks, RECENT_DAYS } from "@/guest/messages/talks";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Checkbox } from "@/ui/fields";
import { Loaded, Page } from "@/ui/page";
import { NeedsYou } from "./needs-you";
import { InboxContext } from "./use-inbox";

export default function InboxPage() {
  const provider = useProvider();
  const inbox = useContext(InboxContext);
  const [{ older }, change] = useQueryString();
  // Only the first unread message of a conversation is an event of the provider.
  const talks = useQuery(() => readDeskTalks(provider, !!older), [provider.id, older], { refreshMs: 5000 });
  const own = useQuery(readOwnTalks, [], { refreshMs: 30_000 });
  return (
    <Page title={t("Inbox")} class="messages" actions={<a href="/messages/new">{t("Write to a person")}</a>}>
      <Loaded query={inbox}>{() => <NeedsYou without="message" />}</Loaded>
      <div class="row between">
        <span class="muted">{!older && t("Unread, or from the last {limit} days", { limit: RECENT_DAYS })}</span>
        <Checkbox label={t("Include older ones")} value={!!older} onChange={older => change({ older })} />
      </div>
      <Loaded query={{ ...talks, error: talks.error ?? own.error }}>
        {all => (
          <TalkList
            talks={[...all, ...(own.data ?? [])]}
            empty={t("No messages. To write to a guest, open their booking or order.")}
          />
        )}
      </Loaded>
    </Page>
  );
}

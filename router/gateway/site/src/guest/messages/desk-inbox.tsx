// The messages from guests, which a business's owner and staff share.
import { readAll } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useQueryString } from "@/lib/address";
import { addDays, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Checkbox } from "@/ui/fields";
import { Loaded, Page } from "@/ui/page";
import { TalkList } from "./talk-list";

const RECENT_DAYS = 14;

export default function DeskInbox() {
  const provider = useProvider();
  const [{ older }, change] = useQueryString();
  const changed_since = older ? undefined : `${addDays(today(), -RECENT_DAYS)}T00:00:00Z`;
  const params = { provider: provider.id, changed_since };
  // Messages are not in the provider's event feed, which more people may read.
  const talks = useQuery(() => readAll("/v1/conversations", params, page => page.conversations), [params], {
    refreshMs: 5000,
  });
  return (
    <Page
      title={t("Messages")}
      subtitle={!older && t("Unread, or from the last {limit} days", { limit: RECENT_DAYS })}
      class="messages"
      actions={<Checkbox label={t("Include older ones")} value={!!older} onChange={older => change({ older })} />}
    >
      <Loaded query={talks}>
        {all => (
          <TalkList
            talks={all.filter(talk => talk.latest)}
            base={staffUrl(provider, "/messages")}
            nameOf={({ logins }) => logins[0] ?? t("Guest")}
            empty={t("No messages. Guests with an account can write to you from your page and from their booking.")}
          />
        )}
      </Loaded>
    </Page>
  );
}

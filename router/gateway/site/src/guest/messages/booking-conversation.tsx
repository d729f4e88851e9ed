// The conversation that the customer and the businesses of a booking share, on the booking's page.
import { isRefusal, read, write } from "@/api/client";
import { pageGuestKey } from "@/api/guest-key";
import { Live } from "@/api/live";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Provider, Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { Loaded } from "@/ui/page";
import { MessageLog, Reply, useThread } from "./thread";

function Messages({ id, provider }: { id: string; provider?: string }) {
  const { query, showEarlier } = useThread(id);
  return (
    <Loaded query={query}>
      {thread => thread.messages.length > 0 && <MessageLog thread={thread} self={provider} onEarlier={showEarlier} />}
    </Loaded>
  );
}

/** Staff name their `desk`. The conversation starts with its first message. */
export function BookingConversation({ booking, desk }: { booking: Reservation; desk?: Provider }) {
  const { id, contact } = booking;
  const provider = desk?.id;
  const session = useSession();
  const login = desk || pageGuestKey() ? undefined : (session.login ?? undefined);
  const query = useQuery(() => read("/v1/reservations/{id}/conversation", { id, provider }), [id], { refreshMs: 5000 });
  const start = async () => (await write("post", "/v1/reservations/{id}/conversation", { id }, { provider, login })).id;
  const { conversation, open } = query.data ?? {};
  // An operator sees the booking, but is not in its conversation.
  if (isRefusal(query.error, "NO_RESERVATION", "UPGRADE_PENDING", "NO_SUCH_METHOD")) return null;
  // A guest for whom somebody else booked may have no page on which to read a message.
  if (desk && !conversation && !booking.providers && booking.actor !== booking.customer)
    return contact?.email ? (
      <a class="no-print" href={`mailto:${encodeURIComponent(contact.email).replace("%40", "@")}`}>
        {t("Write to the guest by e-mail")}
      </a>
    ) : null;
  const advice = booking.providers
    ? t("The customer and all businesses in this booking read these messages.")
    : desk
      ? t("You write as {name}.", { name: desk.name })
      : t("Ask a question about this booking. The answer appears here.");
  return (
    <section class="card stack no-print">
      <h2>{t("Messages")}</h2>
      <Loaded query={query}>{() => <p class="muted">{open ? advice : t("This conversation is closed.")}</p>}</Loaded>
      {conversation && (
        <Live about={conversation}>
          <Messages id={conversation} provider={provider} />
        </Live>
      )}
      {open && <Reply id={`${id}${provider ?? ""}`} open={start} />}
    </section>
  );
}

// The conversation that the customer and the businesses of a booking or order share, on its page.
import { isRefusal, read, write } from "@/api/client";
import { pageGuestKey } from "@/api/guest-key";
import { Live } from "@/api/live";
import { isCaller } from "@/api/new-customer";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Order, Provider, Reservation } from "@/api/types";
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
export function BookingConversation({ booking, desk }: { booking: Reservation | Order; desk?: Provider }) {
  const { id, contact } = booking;
  const isOrder = !("items" in booking);
  const isJoint = !isOrder && booking.providers;
  const provider = desk?.id;
  const session = useSession();
  const login = desk || pageGuestKey() ? undefined : (session.login ?? undefined);
  const query = useQuery(() => read("/v1/reservations/{id}/conversation", { id, provider }), [id], { refreshMs: 5000 });
  const start = async () => (await write("post", "/v1/reservations/{id}/conversation", { id }, { provider, login })).id;
  const { conversation, open } = query.data ?? {};
  // An operator or a courier sees the booking, but is not in its conversation.
  if (isRefusal(query.error, "NO_RESERVATION", "UPGRADE_PENDING", "NO_SUCH_METHOD")) return null;
  // A guest for whom somebody else booked may have no page on which to read a message.
  const hasPage = booking.actor === booking.customer || (isCaller(booking.customer) && contact?.email);
  if (desk && !conversation && !isJoint && !hasPage)
    return contact?.email ? (
      <a class="no-print" href={`mailto:${encodeURIComponent(contact.email).replace("%40", "@")}`}>
        {t("Write to the guest by e-mail")}
      </a>
    ) : isCaller(booking.customer) ? (
      <small class="no-print">{t("To write to the guest, add their e-mail address.")}</small>
    ) : null;
  const advice = isJoint
    ? t("The customer and all businesses in this booking read these messages.")
    : desk
      ? t("You write as {name}.", { name: desk.name })
      : isOrder
        ? t("Ask a question about this order. The answer appears here.")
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

// The conversation that the customer and the businesses of a joint booking share, on the booking's page.
import { useEffect, useState } from "preact/hooks";
import { write } from "@/api/client";
import { pageGuestKey } from "@/api/guest-key";
import { Live } from "@/api/live";
import { useSession } from "@/api/session";
import type { Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { useAction } from "@/ui/action";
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

/** A desk names its `provider`. */
export function BookingConversation({ booking, provider }: { booking: Reservation; provider?: string }) {
  const session = useSession();
  const login = provider || pageGuestKey() ? undefined : (session.login ?? undefined);
  const [id, setId] = useState<string | undefined>(undefined);
  const { busy, error, run } = useAction();
  // Not a query: opening is a write, and every write reloads the queries.
  const open = () =>
    void run(async () =>
      setId((await write("post", "/v1/reservations/{id}/conversation", { id: booking.id }, { provider, login })).id),
    );
  useEffect(open, []);
  const isOpen = booking.state === "held" || booking.state === "confirmed";
  return (
    <section class="card stack no-print">
      <h2>{t("Conversation")}</h2>
      <p class="muted">
        {isOpen
          ? t("The customer and all businesses in this booking read these messages.")
          : t("This conversation is closed.")}
      </p>
      <Loaded query={{ data: id, error, loading: busy, reload: open }}>
        {opened => (
          <Live about={opened}>
            <Messages id={opened} provider={provider} />
            {isOpen && <Reply id={opened} />}
          </Live>
        )}
      </Loaded>
    </section>
  );
}

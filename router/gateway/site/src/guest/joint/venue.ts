import { write } from "@/api/client";
import { pageGuestKey } from "@/api/guest-key";
import { useSession } from "@/api/session";
import { t } from "@/lib/i18n";
import { toast } from "@/ui/toast";

/** Saves the venue of the booking `id`. A changed contact notifies nobody, so the venue is also posted to the conversation. */
export function useChangeVenue(id: string) {
  const session = useSession();
  const login = pageGuestKey() ? undefined : (session.login ?? undefined);
  return async (venue: string) => {
    await write("patch", "/v1/reservations/{id}", { id }, { contact: { venue } });
    try {
      const conversation = await write("post", "/v1/reservations/{id}/conversation", { id }, { login });
      const text = t("The new venue is {venue}.", { venue });
      await write("post", "/v1/conversations/{id}/messages", { id: conversation.id }, { text });
    } catch {
      toast(t("The venue is saved, but the band could not be notified. Please tell them yourself."), { danger: true });
    }
  };
}

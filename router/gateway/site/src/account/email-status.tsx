// Whether the profile's address is confirmed.
import { write } from "@/api/client";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { toast } from "@/ui/toast";

export function EmailStatus({
  stored: {
    login,
    profile: { email },
    confirmed_email,
  },
}: {
  stored: Schemas["GetProfileReply"];
}) {
  if (!email) return null;
  if (email === confirmed_email) return <p class="notice success user-text">{t("{email} is confirmed.", { email })}</p>;
  const send = async () => {
    await write("post", "/v1/users/{login}/confirmation", { login });
    toast(t("A link is on its way to {email}.", { email }));
  };
  return (
    <div class="notice warning row between">
      <span class="user-text">{t("{email} is not confirmed yet.", { email })}</span>
      <ActionButton onClick={send}>{t("Send me a link")}</ActionButton>
    </div>
  );
}

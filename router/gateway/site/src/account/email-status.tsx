// Whether the profile's address is confirmed, and what the user logs in with.
import { write } from "@/api/client";
import type { Schemas } from "@/api/types";
import { sentences, t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { toast } from "@/ui/toast";

export async function confirmAddress(login: string, email: string) {
  await write("post", "/v1/users/{login}/confirmation", { login });
  toast(t("A link is on its way to {email}.", { email }));
}

interface Props {
  stored: Schemas["GetProfileReply"];
  mail: boolean;
  /** Whether the confirmed address logs in to this account; undefined if that is not known. */
  logsIn: boolean | undefined;
}

export function EmailStatus({
  stored: {
    login,
    profile: { email },
    confirmed_email,
    login_email = confirmed_email,
    no_password,
  },
  mail,
  logsIn,
}: Props) {
  const how = !no_password && t("You log in as {login}.", { login: logsIn ? login_email : login });
  if (email && email === login_email)
    return (
      <div class={`notice ${logsIn === false ? "warning" : "success"} row between`}>
        <span class="user-text">
          {sentences(
            t("{email} is confirmed.", { email }),
            logsIn === false && t("It already logs in to another account."),
            !logsIn && how,
          )}
        </span>
      </div>
    );
  if (!email || !mail) return how ? <p class="muted user-text">{how}</p> : null;
  return (
    <div class="notice warning row between">
      <span class="user-text">{sentences(t("{email} is not confirmed yet.", { email }), how)}</span>
      <ActionButton onClick={() => confirmAddress(login, email)}>{t("Send me a link")}</ActionButton>
    </div>
  );
}

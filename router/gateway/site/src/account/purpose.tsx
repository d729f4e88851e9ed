// Why somebody is asked to log in or register, and what the mail's link that brought them says.
import { logOutTo } from "@/app/header";
import { withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { ActionButton } from "@/ui/action";

/** The parts of the fragment that mail-link.tsx has stored for `path`. */
export const linkParts = (path: string) =>
  (storage.get(path) ?? "").split("/").map(part => new URLSearchParams(`part=${part}`).get("part") || undefined);

export const invitedAddress = (back: string) => linkParts(back)[3] ?? "";

export const ToExistingAccount = ({ email }: { email?: string }) => (
  <ActionButton onClick={() => logOutTo(withQuery("/login", { login: email }))}>
    {t("Log in to my existing account")}
  </ActionButton>
);

/** Everybody sees it, so it does not reveal whether the address is registered. */
export const ExistingAccountHint = () => (
  <div class="notice info row">
    <span>
      {t(
        "Do you already log in with this address? Then keep that account. If you forgot its password, you can reset it.",
      )}
    </span>
    <ToExistingAccount />
  </div>
);

function purposeOf(back: string) {
  if (back === "/account/confirm") return t("Log in to confirm your e-mail address.");
  if (back === "/account/join") return t("You are invited. To accept, log in or create an account.");
  if (back.startsWith("/messages/new")) return t("To send a message and read the answer, log in or create an account.");
  return undefined;
}

export function Purpose({ back }: { back: string }) {
  const text = purposeOf(back);
  return text ? <p class="notice info">{text}</p> : null;
}

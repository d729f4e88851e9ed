// Why somebody is asked to log in or register, and what the mail's link that brought them says.
import { sentences, t } from "@/lib/i18n";
import { storage } from "@/lib/storage";

export const partsOf = (fragment: string) =>
  fragment.split("/").map(part => new URLSearchParams(`part=${part}`).get("part") || undefined);

/** The parts of the fragment that mail-link.tsx has stored for `path`. */
export const linkParts = (path: string) => partsOf(storage.get(path) ?? "");

export const invitedAddress = (back: string) => linkParts(back)[3] ?? "";

/** The address that the last two parts of a link prove. */
export const provenBy = ([email, proof]: (string | undefined)[]) => (email && proof ? { email, proof } : undefined);

function purposeOf(back: string) {
  if (back === "/account/confirm") return t("Log in to confirm your e-mail address.");
  if (back === "/account/join") {
    const email = invitedAddress(back);
    return sentences(
      email !== "" && t("This invitation was sent to {email}.", { email }),
      t("Log in or create an account to accept the invitation, unless it has expired or been withdrawn."),
    );
  }
  if (back.startsWith("/messages/new")) return t("To send a message and read the answer, log in or create an account.");
  if (/^\/(bookings$|orders\/)/.test(back))
    return t(
      "Booked without an account? The link in your confirmation e-mail opens your booking. If you cannot find it, even in your spam folder, contact the business: they can look the booking up by your name.",
    );
  return undefined;
}

export function Purpose({ back }: { back: string }) {
  const text = purposeOf(back);
  return text ? <p class="notice info user-text">{text}</p> : null;
}

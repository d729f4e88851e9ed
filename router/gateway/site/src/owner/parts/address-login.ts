import { t } from "@/lib/i18n";
import { confirm } from "@/ui/dialog";

/** Asks before addresses are taken as logins, because only an invitation proves whose they are. */
export async function mayAddLogins(logins: string[]) {
  const addresses = logins.filter(login => login.includes("@"));
  if (addresses.length === 0) return true;
  return confirm({
    title: t("No invitation can be sent at the moment"),
    text: t(
      "Anybody can choose a login that looks like an address. Add {logins} only if they have told you that they registered with exactly this login.",
      { logins: addresses.join(", ") },
    ),
    button: t("Add by login"),
    danger: true,
  });
}

import { isRefusal } from "@/api/client";
import { loginUrl, useSession } from "@/api/session";
import { t } from "@/lib/i18n";
import { Page } from "@/ui/page";

export const isNotYours = (error: unknown) => isRefusal(error) && [400, 401, 403, 404].includes(error.problem.status);

/** The server does not say whether somebody else's booking exists. */
export function NoAccess() {
  const { login } = useSession();
  return (
    <Page title={t("We cannot show this page")} class="narrow">
      <p>{t("Open the link in your confirmation e-mail, or log in with the account that you booked with.")}</p>
      <a class="button primary" href={login ? "/bookings" : loginUrl()}>
        {login ? t("My bookings") : t("Log in")}
      </a>
    </Page>
  );
}

import { write } from "@/api/client";
import { useSession } from "@/api/session";
import { Landing } from "@/app/landing";
import { useQueryString, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { useDraft } from "@/ui/fields";
import { Page } from "@/ui/page";
import { claimAliases, LoginField, PasswordField, useBack, useOtp } from "./credentials";
import { takeHandover } from "./handover";
import { IdentityLogin } from "./identity";
import { invitedAddress, Purpose } from "./purpose";

export default function Login() {
  const session = useSession();
  const { back, withBack } = useBack();
  const [{ login = invitedAddress(back) }] = useQueryString();
  const { draft, bind } = useDraft({ login, password: "" });
  const { otp, field, watch } = useOtp();
  if (session.login) return <Landing back={back} />;
  const logIn = async () => {
    const { user } = await write("post", "/v1/session", {}, { ...draft, otp }).catch(watch);
    if (user) void claimAliases(user);
    takeHandover(draft.login);
    await session.reload();
  };
  return (
    <Page title={t("Log in")} class="narrow">
      <Purpose back={back} />
      <Form
        onSubmit={logIn}
        submit={t("Log in")}
        class="card"
        buttons={<a href={withQuery("/reset", { login: draft.login })}>{t("Forgot your password?")}</a>}
      >
        <LoginField {...bind("login")} />
        <PasswordField {...bind("password")} />
        {field}
      </Form>
      <IdentityLogin back={back} />
      <p>
        {t("New here?")} <a href={withBack("/register")}>{t("Create an account")}</a>
      </p>
    </Page>
  );
}

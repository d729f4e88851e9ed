import { isRefusal, write } from "@/api/client";
import { useLoginOptions } from "@/api/login-options";
import { useSession } from "@/api/session";
import { Landing } from "@/app/landing";
import { useQueryString, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { useDraft } from "@/ui/fields";
import { Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { claimAliases, LoginField, PasswordField, useBack, useOtp } from "./credentials";
import { IdentityLogin } from "./identity";
import { ExistingAccountHint, invitedAddress, Purpose } from "./purpose";

export default function Login() {
  const session = useSession();
  const { back, withBack } = useBack();
  const [{ login = invitedAddress(back) }] = useQueryString();
  const options = useLoginOptions().data;
  const { draft, bind } = useDraft({ login, password: "" });
  const { otp, field, watch } = useOtp();
  if (session.login) return <Landing back={back} />;
  const logIn = async () => {
    const { user } = await write("post", "/v1/session", {}, { ...draft, otp })
      .catch(watch)
      .catch((error: unknown) => {
        throw isRefusal(error, "BAD_CREDENTIALS") && draft.login.includes("@") && options?.mail
          ? new InputError(
              t("The address or the password is wrong. A new address works once you have opened the link in our mail."),
            )
          : error;
      });
    if (user) void claimAliases(user);
    await session.reload();
  };
  return (
    <Page title={t("Log in")} class="narrow">
      <Purpose back={back} />
      <Form
        onSubmit={logIn}
        submit={t("Log in")}
        class="card"
        buttons={<a href={withQuery("/reset", { login })}>{t("Forgot your password?")}</a>}
      >
        <LoginField {...bind("login")} />
        <PasswordField {...bind("password")} />
        {field}
      </Form>
      {back === "/account/confirm" && <ExistingAccountHint />}
      <IdentityLogin back={back} />
      <p>
        {t("New here?")} <a href={withBack("/register")}>{t("Create an account")}</a>
      </p>
    </Page>
  );
}

import { write } from "@/api/client";
import { useSession } from "@/api/session";
import { Landing } from "@/app/landing";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { useDraft } from "@/ui/fields";
import { Page } from "@/ui/page";
import { LoginField, PasswordField, useBack, useOtp } from "./credentials";

export default function Login() {
  const session = useSession();
  const { back, withBack } = useBack();
  const { draft, bind } = useDraft({ login: "", password: "" });
  const { otp, field, watch } = useOtp();
  if (session.login) return <Landing back={back} />;
  const logIn = async () => {
    await write("post", "/v1/session", {}, { ...draft, otp }).catch(watch);
    await session.reload();
  };
  return (
    <Page title={t("Log in")} class="narrow">
      <Form
        onSubmit={logIn}
        submit={t("Log in")}
        class="card"
        buttons={<a href="/reset">{t("Forgot your password?")}</a>}
      >
        <LoginField {...bind("login")} />
        <PasswordField {...bind("password")} />
        {field}
      </Form>
      <p>
        {t("New here?")} <a href={withBack("/register")}>{t("Create an account")}</a>
      </p>
    </Page>
  );
}

import { useRef } from "preact/hooks";
import { write } from "@/api/client";
import { useSession } from "@/api/session";
import { Redirect } from "@/app/routing";
import { language, t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { TextField, useDraft } from "@/ui/fields";
import { Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { checkPassword, LoginField, NewPasswordField, useBack } from "./credentials";

export default function Register() {
  const session = useSession();
  const { back, withBack } = useBack();
  const { draft, bind } = useDraft({ name: "", email: "", login: "", password: "" });
  const registered = useRef(""); // if a later step fails, pressing again continues with this account
  if (session.login) return <Redirect to={back} />;
  const register = async () => {
    const { name, email, login, password } = draft;
    if (login.includes("/")) throw new InputError(t("A login cannot contain a slash.")); // it is a part of API paths
    await checkPassword(login, password);
    if (registered.current !== login) await write("post", "/v1/register", {}, { login, password });
    registered.current = login;
    await write("post", "/v1/session", {}, { login, password });
    await write("put", "/v1/users/{login}/profile", { login }, { profile: { name, email, language: language() } });
    await session.reload();
  };
  return (
    <Page title={t("Create an account")} class="narrow">
      <Form onSubmit={register} submit={t("Create my account")} class="card">
        <TextField label={t("Name")} required maxLength={120} autocomplete="name" {...bind("name")} />
        <TextField
          label={t("E-mail")}
          hint={t("For confirmations, and in case you forget your password.")}
          type="email"
          required
          maxLength={254}
          autocomplete="email"
          {...bind("email")}
        />
        <LoginField hint={t("Choose a name to log in with.")} {...bind("login")} />
        <NewPasswordField label={t("Password")} {...bind("password")} />
      </Form>
      <p>
        {t("Already have an account?")} <a href={withBack("/login")}>{t("Log in")}</a>
      </p>
    </Page>
  );
}

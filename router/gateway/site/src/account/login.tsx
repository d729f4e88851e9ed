import { write } from "@/api/client";
import { useSession } from "@/api/session";
import { Redirect } from "@/app/routing";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { TextField, useDraft } from "@/ui/fields";
import { Page } from "@/ui/page";

export default function Login() {
  const session = useSession();
  const [{ back = "/" }] = useQueryString();
  const { draft, bind } = useDraft({ login: "", password: "" });
  if (session.login) return <Redirect to={/^\/(?![/\\])\S*$/.test(back) ? back : "/"} />;
  const logIn = async () => {
    await write("post", "/v1/session", {}, draft);
    await session.reload();
  };
  return (
    <Page title={t("Log in")} class="narrow">
      <Form onSubmit={logIn} submit={t("Log in")} class="card">
        <TextField label={t("Login")} required autocomplete="username" {...bind("login")} />
        <TextField
          label={t("Password")}
          type="password"
          required
          autocomplete="current-password"
          {...bind("password")}
        />
      </Form>
    </Page>
  );
}

import { useRef } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { useLoginOptions } from "@/api/login-options";
import { useSession } from "@/api/session";
import { Redirect } from "@/app/routing";
import { language, t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { TextField, useDraft } from "@/ui/fields";
import { Loaded, Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { checkPassword, LoginField, NewPasswordField, useBack } from "./credentials";
import { confirmAddress } from "./email-status";
import { IdentityLogin } from "./identity";
import { invitedAddress, Purpose } from "./purpose";

/** The login is not the address, which identifies nobody until it is confirmed. It is like "ann.daly.482113". */
async function registerByName(display_name: string, password: string): Promise<string> {
  const words = display_name
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .match(/[a-z]+/g) ?? ["user"];
  for (let tries = 1; ; tries++) {
    const login = `${words.join(".").slice(0, 40)}.${100_000 + Math.floor(Math.random() * 900_000)}`;
    try {
      return (await write("post", "/v1/register", {}, { login, password, display_name })).login;
    } catch (error) {
      if (!isRefusal(error, "LOGIN_TAKEN") || tries === 3) throw error;
    }
  }
}

/** Without mail no address can be confirmed, so the user chooses a login. */
function RegisterForm({ byMail }: { byMail: boolean }) {
  const session = useSession();
  const { back } = useBack();
  const { draft, bind } = useDraft({
    name: "",
    email: invitedAddress(back),
    login: undefined as string | undefined,
    password: "",
  });
  const { name, email, password, login: chosen = email } = draft;
  const registered = useRef(""); // if a later step fails, pressing again continues with this account
  const register = async () => {
    if (!byMail && chosen.includes("/")) throw new InputError(t("A login cannot contain a slash.")); // it is a part of API paths
    await checkPassword(chosen.slice(0, 64), password);
    registered.current ||= byMail
      ? await registerByName(name, password)
      : (await write("post", "/v1/register", {}, { login: chosen, password, display_name: name })).login;
    const login = registered.current;
    await write("post", "/v1/session", {}, { login, password });
    await write("put", "/v1/users/{login}/profile", { login }, { profile: { name, email, language: language() } });
    if (byMail) await confirmAddress(login, email);
    await session.reload();
  };
  return (
    <Form onSubmit={register} submit={t("Create my account")} class="card">
      <TextField label={t("Name")} required maxLength={120} autocomplete="name" {...bind("name")} />
      <TextField
        label={t("E-mail")}
        hint={
          byMail
            ? t(
                "Once you have opened the link that we send there, it logs you in. If it already belongs to an account, it stays with that one, so log in instead.",
              )
            : undefined
        }
        type="email"
        required
        maxLength={254}
        autocomplete="email"
        {...bind("email")}
      />
      {!byMail && <LoginField isNew {...bind("login")} value={chosen} />}
      <NewPasswordField label={t("Password")} {...bind("password")} />
    </Form>
  );
}

export default function Register() {
  const session = useSession();
  const { back, withBack } = useBack();
  const options = useLoginOptions();
  if (session.login) return <Redirect to={back} />;
  return (
    <Page title={t("Create an account")} class="narrow">
      <Purpose back={back} />
      <Loaded query={options}>{({ mail, aliases }) => <RegisterForm byMail={mail && aliases} />}</Loaded>
      <IdentityLogin back={back} />
      <p>
        {t("Already have an account?")} <a href={withBack("/login")}>{t("Log in")}</a>
      </p>
    </Page>
  );
}

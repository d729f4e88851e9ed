// With mail, the address comes first: an account exists only once the link /register#ADDRESS/PROOF has been used.
import { useEffect, useRef, useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { useLoginOptions } from "@/api/login-options";
import { useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { Redirect } from "@/app/routing";
import { language, t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { TextField, useDraft } from "@/ui/fields";
import { Loaded, Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { checkPassword, explainBadLink, LoginField, NewPasswordField, useBack } from "./credentials";
import { leaveHandover, takeHandover } from "./handover";
import { IdentityLogin } from "./identity";
import { invitedAddress, linkParts, partsOf, provenBy, Purpose } from "./purpose";

const BACK_LENGTH_MAX = 400;

/** Whether the page depends on a secret of another link, so that the mail cannot lead to it. */
const needsThisTab = (back: string) => /^\/account\/|#/.test(back) || back.length > BACK_LENGTH_MAX;

type Address = Schemas["ProvenEmail"];

/** The login is not the address, which can change. It is like "ann.daly.482113". */
async function registerByName(display_name: string, password: string, address: Address): Promise<string> {
  const words = display_name
    .normalize("NFD")
    .replace(/\p{M}/gu, "")
    .toLowerCase()
    .match(/[a-z]+/g) ?? ["user"];
  for (let tries = 1; ; tries++) {
    const login = `${words.join(".").slice(0, 40)}.${100_000 + Math.floor(Math.random() * 900_000)}`;
    try {
      return (await write("post", "/v1/register", {}, { login, password, display_name, address })).login;
    } catch (error) {
      if (!isRefusal(error, "LOGIN_TAKEN") || tries === 3) throw error;
    }
  }
}

function AskForLink() {
  const session = useSession();
  const { back } = useBack();
  const [email, setEmail] = useState(invitedAddress(back));
  const [sentTo, setSentTo] = useState<string | undefined>(undefined);
  // The link opens another tab. This one, which may have a basket, goes on when the user comes back to it.
  useEffect(() => {
    const check = () => void session.reload().catch(() => {});
    addEventListener("focus", check);
    return () => removeEventListener("focus", check);
  }, []);
  const send = async () => {
    await write(
      "post",
      "/v1/register/email",
      {},
      { email, language: language(), back: needsThisTab(back) ? undefined : back },
    );
    leaveHandover(email, back);
    if (sentTo === email) toast(t("A link is on its way to {email}.", { email }));
    setSentTo(email);
  };
  return (
    <Form onSubmit={send} submit={sentTo === email ? t("Send the link again") : t("Send me a link")} class="card">
      {sentTo && (
        <p class="notice success user-text" role="status">
          {t("To continue, open the link that we have sent to {email}. No mail? Look in your spam folder.", {
            email: sentTo,
          })}
        </p>
      )}
      {sentTo && needsThisTab(back) && <p>{t("Afterwards, come back to this tab.")}</p>}
      <TextField
        label={t("E-mail")}
        type="email"
        required
        maxLength={254}
        autocomplete="email"
        value={email}
        onChange={setEmail}
      />
    </Form>
  );
}

/** Without mail no address can be confirmed, so the user chooses a login. */
function RegisterForm({ address, onAskAgain }: { address?: Address; onAskAgain?: () => void }) {
  const session = useSession();
  const { back } = useBack();
  const { draft, bind } = useDraft({
    name: "",
    email: address?.email ?? invitedAddress(back),
    login: undefined as string | undefined,
    password: "",
  });
  const { name, email, password, login: chosen = email } = draft;
  const registered = useRef(""); // if a later step fails, pressing again continues with this account
  const [isExpired, setExpired] = useState(false);
  const noteExpiry = (error: unknown) => {
    setExpired(isRefusal(error, "BAD_CODE"));
    return explainBadLink(error);
  };
  const register = async () => {
    if (!address && chosen.includes("/")) throw new InputError(t("A login cannot contain a slash.")); // it is a part of API paths
    await checkPassword(chosen.slice(0, 64), password);
    registered.current ||= address
      ? await registerByName(name, password, address).catch(noteExpiry)
      : (await write("post", "/v1/register", {}, { login: chosen, password, display_name: name })).login;
    const login = registered.current;
    await write("post", "/v1/session", {}, { login, password });
    await write("put", "/v1/users/{login}/profile", { login }, { profile: { name, email, language: language() } });
    if (address) takeHandover(address.email);
    await session.reload();
  };
  const askAgain = isExpired && (
    <button type="button" class="quiet" onClick={onAskAgain}>
      {t("Ask for a new link")}
    </button>
  );
  return (
    <Form onSubmit={register} submit={t("Create my account")} class="card" buttons={askAgain}>
      {address && <p class="user-text">{t("You log in as {login}.", { login: email })}</p>}
      <TextField label={t("Name")} required maxLength={120} autocomplete="name" {...bind("name")} />
      {address ? (
        <input hidden readOnly autocomplete="username" value={email} />
      ) : (
        <>
          <TextField
            label={t("E-mail")}
            type="email"
            required
            maxLength={254}
            autocomplete="email"
            {...bind("email")}
          />
          <LoginField isNew {...bind("login")} value={chosen} />
        </>
      )}
      <NewPasswordField label={t("Password")} {...bind("password")} />
    </Form>
  );
}

export default function Register() {
  const session = useSession();
  const { back, withBack } = useBack();
  const options = useLoginOptions();
  const inLink = () => provenBy(partsOf(location.hash.slice(1))) ?? provenBy(linkParts(back).slice(3));
  const [address, setAddress] = useState(inLink);
  // Opening the link in the tab that asked for it changes only the fragment.
  useEffect(() => {
    const follow = () => setAddress(inLink());
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, []);
  if (session.login) return <Redirect to={back} />;
  return (
    <Page title={t("Create an account")} class="narrow">
      <Purpose back={back} />
      {address ? (
        <RegisterForm key={address.proof} address={address} onAskAgain={() => setAddress(undefined)} />
      ) : (
        <Loaded query={options}>{({ mail, aliases }) => (mail && aliases ? <AskForLink /> : <RegisterForm />)}</Loaded>
      )}
      <IdentityLogin back={back} />
      <p>
        {t("Already have an account?")} <a href={withBack("/login")}>{t("Log in")}</a>
      </p>
    </Page>
  );
}

// A forgotten password: asking for a link, and following it. The link is /reset#LOGIN/CODE, so no server logs its code.
import { useEffect, useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { useSession } from "@/api/session";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { checkPassword, logInAgain, LoginField, NewPasswordField, useOtp } from "./credentials";

interface Link {
  login: string;
  code: string;
}

function linkInAddress(): Link | undefined {
  const [, login, code] = /^#(.+)\/([^/]+)$/.exec(location.hash) ?? [];
  try {
    return login && code ? { login: decodeURIComponent(login), code: decodeURIComponent(code) } : undefined;
  } catch {
    return undefined; // a link that was cut in the middle of an escape
  }
}

function AskForLink() {
  const [login, setLogin] = useState("");
  const [hours, setHours] = useState<number | undefined>(undefined);
  const send = async () =>
    setHours((await write("post", "/v1/forgot-password", {}, { login })).link_ttl_ms / 3_600_000);
  return (
    <Page title={t("Forgot your password?")} class="narrow">
      {hours === undefined ? (
        <Form onSubmit={send} submit={t("Send me a link")} class="card">
          <p>{t("We will send a link for a new password to the e-mail address of your account.")}</p>
          <LoginField value={login} onChange={setLogin} />
        </Form>
      ) : (
        <div class="card stack">
          <p class="notice success" role="status">
            {t(
              "If the account {login} has an e-mail address, a link is on its way. It works for {hours, plural, one {# hour} other {# hours}}.",
              { login, hours },
            )}
          </p>
          <p>
            {t(
              "No mail? Look in your spam folder and check the login, or ask the administrator of this site for a link.",
            )}
          </p>
        </div>
      )}
      <a href="/login">{t("Log in")}</a>
    </Page>
  );
}

function NewPassword({ login, code, onAskAgain }: Link & { onAskAgain: () => void }) {
  const session = useSession();
  const navigate = useNavigate();
  const [password, setPassword] = useState("");
  const { otp, field, watch } = useOtp();
  const save = async () => {
    await checkPassword(login, password);
    await write("post", "/v1/reset", {}, { login, old_password: code, new_password: password, otp })
      .catch(watch)
      .catch((error: unknown) => {
        throw isRefusal(error, "BAD_CODE")
          ? new InputError(t("This link has expired or was already used. Ask for a new one."))
          : error;
      });
    await logInAgain(login, password, otp);
    await session.reload();
    toast(t("Your password is changed."));
    navigate("/account", true);
  };
  const askAgain = (
    <button type="button" class="quiet" onClick={onAskAgain}>
      {t("Ask for a new link")}
    </button>
  );
  return (
    <Page title={t("Choose a new password")} subtitle={login} class="narrow">
      <Form onSubmit={save} submit={t("Save and log in")} class="card" buttons={askAgain}>
        <input hidden readOnly autocomplete="username" value={login} />
        <NewPasswordField label={t("New password")} value={password} onChange={setPassword} />
        {field}
      </Form>
    </Page>
  );
}

export default function Reset() {
  const [link, setLink] = useState(linkInAddress);
  // Opening the link in the tab that asked for it changes only the fragment.
  useEffect(() => {
    const follow = () => setLink(linkInAddress());
    addEventListener("hashchange", follow);
    return () => removeEventListener("hashchange", follow);
  }, []);
  const askAgain = () => {
    history.replaceState(null, "", "/reset");
    setLink(undefined);
  };
  return link ? <NewPassword key={link.code} {...link} onAskAgain={askAgain} /> : <AskForLink />;
}

// A forgotten password: asking for a link, and following it. The link is /reset#LOGIN/CODE, so no server logs its code.
import { useEffect, useState } from "preact/hooks";
import { write } from "@/api/client";
import { renewLogin } from "@/api/login-change";
import { useLoginOptions } from "@/api/login-options";
import { useSession } from "@/api/session";
import { useNavigate, useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Loaded, Page } from "@/ui/page";
import { toast } from "@/ui/toast";
import { checkPassword, explainBadLink, logInAgain, LoginField, NewPasswordField, useOtp } from "./credentials";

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
  const [query] = useQueryString();
  const options = useLoginOptions();
  const [login, setLogin] = useState(query.login ?? "");
  const [hours, setHours] = useState<number | undefined>(undefined);
  const byEmail = login.includes("@") && options.data?.aliases;
  const send = async () => {
    const { link_ttl_ms } = byEmail
      ? await write("post", "/v1/forgot-password/email", {}, { email: login })
      : await write("post", "/v1/forgot-password", {}, { login });
    setHours(link_ttl_ms / 3_600_000);
  };
  return (
    <Page title={t("Forgot your password?")} class="narrow">
      <Loaded query={options}>
        {({ mail }) =>
          !mail ? (
            <p class="notice warning">
              {t("This site cannot send mail at the moment. Ask its administrator for a link to a new password.")}
            </p>
          ) : hours === undefined ? (
            <Form onSubmit={send} submit={t("Send me a link")} class="card">
              <p>{t("We will send a link for a new password to the e-mail address of your account.")}</p>
              <LoginField value={login} onChange={setLogin} />
            </Form>
          ) : (
            <div class="card stack">
              <p class="notice success" role="status">
                {byEmail
                  ? t(
                      "We send a link only if {login} is the confirmed address of an account. It works for {hours, plural, one {# hour} other {# hours}}.",
                      { login, hours },
                    )
                  : t(
                      "If the account {login} has an e-mail address, a link is on its way. It works for {hours, plural, one {# hour} other {# hours}}.",
                      { login, hours },
                    )}
              </p>
              <p>
                {byEmail
                  ? t(
                      "No mail? Look in your spam folder. If you chose a login, enter that instead. If you never opened our first mail, create your account now.",
                    )
                  : t(
                      "No mail? Look in your spam folder and check the login, or ask the administrator of this site for a link.",
                    )}
              </p>
            </div>
          )
        }
      </Loaded>
      <div class="row">
        <a href="/login">{t("Log in")}</a>
        <a href="/register">{t("Create an account")}</a>
      </div>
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
      .catch(explainBadLink);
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
    <Page title={t("Choose a new password")} class="narrow">
      <Form onSubmit={() => renewLogin(save)} submit={t("Save and log in")} class="card" buttons={askAgain}>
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

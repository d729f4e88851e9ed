// The buttons that lead to the operator's OpenID Connect provider. It sends the browser back to identity-return.tsx.
import { useState } from "preact/hooks";
import { ask, write } from "@/api/client";
import { useSession } from "@/api/session";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { ActionButton, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { PasswordField, useOtp } from "./credentials";

export interface Intent {
  purpose: "login" | "link" | "password";
  back: string;
}

export const storedIntent = () => JSON.parse(storage.get("oidc") ?? '{"purpose":"login","back":"/"}') as Intent;

export const providerName = (issuer: string | undefined) => ({ provider: issuer?.split("/")[2] ?? "" });

async function leave(purpose: Intent["purpose"], back = "/account") {
  const { url } = await ask("/v1/session/oidc/start", {}, { link: purpose === "link" });
  storage.set("oidc", JSON.stringify({ purpose, back }));
  location.assign(url);
}

export function IdentityLogin({ back }: { back: string }) {
  const issuer = useSession().oidc_issuer;
  if (!issuer) return null;
  return (
    <ActionButton class="wide" onClick={() => leave("login", back)}>
      {t("Continue with {provider}", providerName(issuer))}
    </ActionButton>
  );
}

export const FirstPassword = () => (
  <div class="card stack">
    <h2>{t("Password")}</h2>
    <p class="muted">
      {t("You have none. You need one for two-step login, to change your address, and to erase your account.")}
    </p>
    <div>
      <ActionButton onClick={() => leave("password")}>{t("Choose a password")}</ActionButton>
    </div>
  </div>
);

function Disconnect({ login, onClose }: { login: string; onClose: () => void }) {
  const [password, setPassword] = useState("");
  const { otp, field, watch } = useOtp();
  const save = () => write("post", "/v1/login/unlink", {}, { login, password, otp }).then(onClose, watch);
  return (
    <Dialog title={t("Disconnect ## a login")} onClose={onClose}>
      <Form onSubmit={save} submit={t("Disconnect ## a login")} danger>
        <p>{t("You are logged out wherever you logged in with it.")}</p>
        <PasswordField value={password} onChange={setPassword} />
        {field}
      </Form>
    </Dialog>
  );
}

/** `issuer` is that of the identity that is connected. */
export function Identity({ login, issuer }: { login: string; issuer: string | undefined }) {
  const offered = useSession().oidc_issuer;
  const [open, setOpen] = useState(false);
  if (!issuer && !offered) return null;
  return (
    <div class="card stack">
      <h2>{t("Log in with {provider}", providerName(issuer ?? offered))}</h2>
      <p class="muted">
        {issuer ? t("It is connected to this account.") : t("Connect it to log in without this password.")}
      </p>
      <div>
        <ActionButton onClick={() => (issuer ? setOpen(true) : leave("link"))}>
          {issuer ? t("Disconnect ## a login") : t("Connect ## a login")}
        </ActionButton>
      </div>
      {open && <Disconnect login={login} onClose={() => setOpen(false)} />}
    </div>
  );
}

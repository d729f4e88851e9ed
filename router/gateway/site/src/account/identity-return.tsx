// /login/return, to which the OpenID Connect provider sends the browser back with a code.
import { useEffect, useState } from "preact/hooks";
import { ask, isRefusal } from "@/api/client";
import { useSession } from "@/api/session";
import type { Result } from "@/api/types";
import { useNavigate, withQuery } from "@/lib/address";
import { language, t } from "@/lib/i18n";
import { ErrorMessage, Form, useAction } from "@/ui/action";
import { Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { PasswordField, useOtp } from "./credentials";
import { providerName, storedIntent } from "./identity";

type Redeemed = Result<"post", "/v1/session/oidc/redeem">;

export default function IdentityReturn() {
  const session = useSession();
  const navigate = useNavigate();
  const [{ purpose, back }] = useState(storedIntent);
  const [redeemed, setRedeemed] = useState<Redeemed | undefined>(undefined);
  const [password, setPassword] = useState("");
  const { otp, field, watch } = useOtp();
  const { busy, error, run } = useAction();
  const link = purpose === "link";
  const finish = async (identity: Redeemed) => {
    const reset_code = purpose === "password" ? crypto.getRandomValues(new Uint32Array(5)).join("-") : undefined;
    const body = { ...identity, link, password, otp, reset_code, language: language() };
    const { login } = await ask("/v1/session/oidc/finish", {}, body).catch(watch);
    await session.reload();
    navigate(reset_code ? `/reset#${encodeURIComponent(login ?? "")}/${reset_code}` : back, true);
  };
  const redeem = async () => {
    const { code, state, iss } = Object.fromEntries(new URLSearchParams(location.search));
    if (!code) throw new InputError(t("The login was cancelled, or the provider refused it."));
    const identity = await ask("/v1/session/oidc/redeem", {}, { code, state, iss, link });
    setRedeemed(identity);
    if (!link) await finish(identity);
  };
  useEffect(() => void run(redeem), []);
  return (
    <Page title={t("Log in with {provider}", providerName(session.oidc_issuer))} class="narrow">
      {busy && <p aria-busy="true">{t("Logging you in…")}</p>}
      {!isRefusal(error, "OTP_REQUIRED") && <ErrorMessage error={error} />}
      {redeemed && (link || field) && (
        <Form onSubmit={() => finish(redeemed)} submit={link ? t("Connect ## a login") : t("Log in")} class="card">
          {link && (
            <>
              <p class="user-text">
                {t("Enter your password for this site to connect {name}.", {
                  name: redeemed.email || providerName(session.oidc_issuer).provider,
                })}
              </p>
              <PasswordField value={password} onChange={setPassword} />
            </>
          )}
          {field}
        </Form>
      )}
      {!busy && <a href={withQuery("/login", { back })}>{t("Start again")}</a>}
    </Page>
  );
}

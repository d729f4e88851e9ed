// Two-step login. The browser makes the key and the recovery codes, so that no response ever contains them.
import { useState } from "preact/hooks";
import qrcode from "qrcode-generator";
import { write } from "@/api/client";
import { renewLogin } from "@/api/login-change";
import { useSession } from "@/api/session";
import { download } from "@/lib/download";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField, useDraft } from "@/ui/fields";
import { PasswordField, useOtp } from "./credentials";

const BASE32 = "ABCDEFGHIJKLMNOPQRSTUVWXYZ234567";
const random = (length: number) =>
  Array.from(crypto.getRandomValues(new Uint8Array(length)), byte => BASE32[byte % 32]).join("");
const grouped = (text: string, separator: string) => text.replace(/.{4}(?!$)/g, `$&${separator}`);

function newSecrets(login: string) {
  const factor_key = random(32);
  const issuer = encodeURIComponent(location.hostname);
  const code = qrcode(0, "M");
  code.addData(`otpauth://totp/${issuer}:${encodeURIComponent(login)}?secret=${factor_key}&issuer=${issuer}`);
  code.make();
  return {
    factor_key,
    picture: code.createDataURL(4),
    recovery_codes: Array.from({ length: 10 }, () => grouped(random(16), "-")),
  };
}

interface Props {
  login: string;
  /** The change has ended every session. */
  onChanged: (credentials: { password: string; otp?: string }) => Promise<void>;
}

function TurnOn({ login, onChanged }: Props) {
  const [{ picture, ...secrets }] = useState(() => newSecrets(login));
  const { draft, bind } = useDraft({ password: "", otp: "" });
  const codes = secrets.recovery_codes.join("\n");
  const save = async () => {
    await write("post", "/v1/factor", {}, { login, ...secrets, ...draft });
    await onChanged(draft);
  };
  return (
    <Form onSubmit={() => renewLogin(save)} submit={t("Turn on")}>
      <PasswordField {...bind("password")} />
      <p>{t("Scan this with an authenticator app, or type in the key.")}</p>
      <div class="row">
        <img src={picture} alt={t("QR code")} />
        <code>{grouped(secrets.factor_key, " ")}</code>
      </div>
      <p>{t("Keep these recovery codes in a safe place. Each replaces the app once. They are not shown again.")}</p>
      <div class="row">
        <code class="user-text">{codes}</code>
        <button type="button" onClick={() => download(new Blob([codes]), "recovery-codes.txt")}>
          {t("Download the codes")}
        </button>
      </div>
      <TextField label={t("Code from the app")} required maxLength={7} autocomplete="one-time-code" {...bind("otp")} />
    </Form>
  );
}

function TurnOff({ login, onChanged }: Props) {
  const [password, setPassword] = useState("");
  const { otp, field } = useOtp(true);
  const save = async () => {
    await write("post", "/v1/factor/disable", {}, { login, password, otp });
    await onChanged({ password });
  };
  return (
    <Form onSubmit={() => renewLogin(save)} submit={t("Turn off")} danger>
      <PasswordField value={password} onChange={setPassword} />
      {field}
    </Form>
  );
}

export function Factor({ login, codesLeft }: { login: string; codesLeft: number | undefined }) {
  const session = useSession();
  const [step, setStep] = useState<"on" | "off" | undefined>(undefined);
  const isOn = codesLeft !== undefined;
  const onChanged: Props["onChanged"] = async credentials => {
    await write("post", "/v1/session", {}, { login, ...credentials });
    await session.reload();
    setStep(undefined);
  };
  const Step = step === "on" ? TurnOn : TurnOff;
  return (
    <div class="card stack">
      <h2>{t("Two-step login")}</h2>
      <p class="muted">
        {isOn
          ? t("It is on. Recovery codes left: {count}. For new ones, turn it off and on again.", { count: codesLeft })
          : t("Logging in then also needs a code from an app on your phone.")}
      </p>
      <div>
        <button onClick={() => setStep(isOn ? "off" : "on")}>{isOn ? t("Turn off") : t("Turn on")}</button>
      </div>
      {step && (
        <Dialog title={t("Two-step login")} onClose={() => setStep(undefined)}>
          <Step login={login} onChanged={onChanged} />
        </Dialog>
      )}
    </div>
  );
}

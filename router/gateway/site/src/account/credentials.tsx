// What the pages for logging in, registering and resetting a password share.
import { useState } from "preact/hooks";
import { ask, isRefusal, write } from "@/api/client";
import { useQueryString, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Checkbox, Field, TextField } from "@/ui/fields";
import { InputError } from "@/ui/refusals";

interface Props {
  value: string;
  onChange: (value: string) => void;
}

/** Where to go afterwards, which is never another site, and how to pass that on to the next page. */
export function useBack() {
  const [{ back: asked = "" }] = useQueryString();
  const back = /^\/(?![/\\])\S*$/.test(asked) ? asked : undefined;
  return { back: back ?? "/", withBack: (path: string) => withQuery(path, { back }) };
}

export const LoginField = ({ value, onChange, isNew }: Props & { isNew?: boolean }) => (
  <Field
    label={isNew ? t("Login") : t("E-mail or login")}
    hint={isNew ? t("Keep your address, or choose another name to log in with.") : undefined}
    required
  >
    {control => (
      <input
        {...control}
        autocomplete="username"
        autocapitalize="none"
        spellcheck={false}
        minLength={3}
        maxLength={isNew ? 64 : 254}
        value={value}
        onInput={event => onChange(event.currentTarget.value)}
      />
    )}
  </Field>
);

/** It can be shown, so that it need not be typed twice. */
export function NewPasswordField({ label, ...props }: Props & { label: string }) {
  const [shown, setShown] = useState(false);
  return (
    <div class="stack tight">
      <TextField
        label={label}
        hint={t("Several words in a row are easy to remember and hard to guess.")}
        type={shown ? "text" : "password"}
        required
        maxLength={256}
        autocomplete="new-password"
        {...props}
      />
      <Checkbox label={t("Show what I type")} value={shown} onChange={setShown} />
    </div>
  );
}

/** The site refuses weak passwords even where the API takes them. */
export const checkPassword = (login: string, password: string) =>
  ask("/v1/password/check", {}, { login, password, refuse_words: true });

/** The field for a second factor. It appears once `watch` has seen the server ask for one. */
export function useOtp(always = false) {
  const [asked, setAsked] = useState(false);
  const [value, setValue] = useState("");
  const watch = (error: unknown) => {
    if (isRefusal(error, "OTP_REQUIRED")) setAsked(true);
    throw error;
  };
  const field = (always || asked) && (
    <TextField
      label={t("Code or recovery code")}
      required
      maxLength={40}
      autocomplete="one-time-code"
      value={value}
      onChange={setValue}
    />
  );
  return { otp: value || undefined, field, watch };
}

export const PasswordField = (props: Props) => (
  <TextField label={t("Password")} type="password" required autocomplete="current-password" {...props} />
);

/** A new password ends every session. A code works once, so a user with a second factor goes to the login page. */
export const logInAgain = (login: string, password: string, otp?: string) =>
  otp ? write("delete", "/v1/session", {}) : write("post", "/v1/session", {}, { login, password });

/** Also enters an address that was confirmed under an earlier release. Undefined if the cluster cannot say. */
export const claimAliases = (id: string) => ask("/v1/principals/{id}/aliases", { id }).catch(() => undefined);

export function explainBadLink(error: unknown): never {
  throw isRefusal(error, "BAD_CODE")
    ? new InputError(t("This link has expired or was already used. Ask for a new one."))
    : error;
}

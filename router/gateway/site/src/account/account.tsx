import { isRefusal, read, write } from "@/api/client";
import { renewLogin } from "@/api/login-change";
import { readLoginOptions, useLoginOptions } from "@/api/login-options";
import { forgetName } from "@/api/names";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Result, Schemas } from "@/api/types";
import { downloadJson } from "@/lib/download";
import { language, languages, t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { SelectField, TextField, useDraft } from "@/ui/fields";
import { Loaded, Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { CloseAccount } from "./close";
import { changeOf, ContactChangeOffer, useContactChange, type ContactChange } from "./contact-change";
import { checkPassword, claimAliases, logInAgain, NewPasswordField, useOtp } from "./credentials";
import { confirmAddress, EmailStatus } from "./email-status";
import { Factor } from "./factor";
import { FirstPassword, Identity, providerName } from "./identity";
import { Sessions } from "./sessions";
import { AccountTabs } from "./tabs";

const ADDRESSES_MAX = 8;

function Profile({
  stored: { login, profile, confirmed_email, login_email = confirmed_email },
  onChange,
}: {
  onChange: (change: ContactChange) => void;
  stored: Schemas["GetProfileReply"];
}) {
  const { draft, bind } = useDraft({
    language: language() as string,
    ...profile,
    addresses: profile.addresses?.join("\n") ?? "",
  });
  const save = async () => {
    const addresses = draft.addresses.split("\n").flatMap(line => line.trim() || []);
    if (addresses.length > ADDRESSES_MAX)
      throw new InputError(t("You can save at most {limit} addresses.", { limit: ADDRESSES_MAX }));
    const { mail, aliases } = await readLoginOptions();
    await write(
      "put",
      "/v1/users/{login}/profile",
      { login },
      { profile: { ...draft, name: draft.name || undefined, addresses }, show_name: aliases || undefined },
    );
    forgetName(login);
    // A confirmed address is replaced only when the new one is confirmed too.
    const awaitsLink = mail && login_email && draft.email !== login_email;
    onChange({
      ...changeOf("telephone", profile.telephone, draft.telephone),
      ...(awaitsLink ? {} : changeOf("email", profile.email, draft.email)),
    });
    toast(t("Your details are saved."));
    if (mail && isNewAddress && draft.email && draft.email !== login_email) await confirmAddress(login, draft.email);
  };
  const options = useLoginOptions().data;
  const isNewAddress = (draft.email ?? "") !== (profile.email ?? "");
  return (
    <Form onSubmit={save} submit={t("Save my details")} class="card">
      <h2>{t("Your details")}</h2>
      <TextField
        label={t("Name")}
        hint={t("Other users see it.")}
        maxLength={120}
        autocomplete="name"
        {...bind("name")}
      />
      <TextField
        label={t("E-mail")}
        hint={
          isNewAddress && options?.mail && options.aliases
            ? t("To log in with a new address, you confirm it with our mail and your password.")
            : undefined
        }
        type="email"
        maxLength={254}
        autocomplete="email"
        {...bind("email")}
      />
      <TextField label={t("Telephone")} type="tel" maxLength={40} autocomplete="tel" {...bind("telephone")} />
      <TextField label={t("Delivery addresses")} hint={t("One on each line.")} rows={2} {...bind("addresses")} />
      <SelectField
        label={t("Language of mails")}
        options={Object.entries({ [draft.language]: draft.language, ...languages })}
        {...bind("language")}
      />
    </Form>
  );
}

function Password({ login, email, issuer }: { login: string; email?: string; issuer?: string }) {
  const session = useSession();
  const blank = { old_password: "", new_password: "" };
  const { draft, bind, change } = useDraft(blank);
  const { otp, field, watch } = useOtp();
  const save = async () => {
    await checkPassword(login, draft.new_password);
    if (email) await checkPassword(email.slice(0, 64), draft.new_password);
    await write("post", "/v1/password", {}, { login, ...draft, otp })
      .catch(watch)
      .catch((error: unknown) => {
        throw isRefusal(error, "BAD_CREDENTIALS") ? new InputError(t("The current password is wrong.")) : error;
      });
    await logInAgain(login, draft.new_password, otp);
    await session.reload();
    change(blank);
    toast(t("Your password is changed."));
  };
  return (
    <Form onSubmit={() => renewLogin(save)} submit={t("Change my password")} class="card">
      <h2>{t("Password")}</h2>
      <p class="muted">{t("Changing it logs you out on all other devices.")}</p>
      {issuer && (
        <p class="notice info">
          {t(
            "The connected account at {provider} still logs in after a change of password. If it is not yours, disconnect it below.",
            providerName(issuer),
          )}
        </p>
      )}
      <input hidden readOnly autocomplete="username" value={login} />
      <TextField
        label={t("Current password")}
        type="password"
        required
        autocomplete="current-password"
        {...bind("old_password")}
      />
      <NewPasswordField label={t("New password")} {...bind("new_password")} />
      {field}
    </Form>
  );
}

async function exportData(login: string) {
  const pages: Result<"get", "/v1/me/data">[] = [];
  do pages.push(await read("/v1/me/data", { page_token: pages.at(-1)?.page_token }));
  while (pages.at(-1)?.page_token);
  const lists = (["rows", "invoices", "applications", "groups"] as const).map(name => [
    name,
    pages.flatMap((page): unknown[] => page[name] ?? []),
  ]);
  downloadJson(Object.fromEntries(lists), login);
}

export default function Account() {
  const session = useSession();
  const login = session.login ?? "";
  const query = useQuery(() => read("/v1/users/{login}/profile", { login }), [login]);
  const claims = useQuery(() => claimAliases(session.user ?? ""), [login]).data;
  const mail = useLoginOptions().data?.mail ?? false;
  const [change, setChange] = useContactChange();
  const stored = query.data;
  const issuer = claims?.by_identity === false ? undefined : stored?.identity?.issuer;
  return (
    <Page title={t("Account")} subtitle={stored?.profile.name} class="narrow">
      <AccountTabs />
      {stored && <EmailStatus stored={stored} mail={mail} logsIn={claims?.by_email} />}
      <ContactChangeOffer change={change} onDone={() => setChange({})} />
      <Loaded query={query}>
        {loaded => <Profile stored={loaded} onChange={more => setChange({ ...change, ...more })} />}
      </Loaded>
      {stored?.no_password && <FirstPassword />}
      {stored && !stored.no_password && (
        <>
          <Password login={login} email={stored.login_email ?? stored.confirmed_email} issuer={issuer} />
          <Identity login={login} issuer={issuer} />
          <Factor login={login} codesLeft={stored.recovery_codes} />
        </>
      )}
      <Sessions login={login} />
      <div class="card stack">
        <h2>{t("Your data")}</h2>
        <p class="muted">{t("Download your account, bookings, orders, messages and payments.")}</p>
        <div class="row">
          <ActionButton onClick={() => exportData(login)}>{t("Download my data")}</ActionButton>
          {!stored?.no_password && <CloseAccount />}
        </div>
      </div>
    </Page>
  );
}

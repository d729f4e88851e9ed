// The links /account/confirm#LOGIN/CODE//ADDRESS/PROOF and /account/join#PROVIDER/CODE/[GROUP_INVITATION]/ADDRESS/PROOF.
// The tab keeps them through a login. An invitation has no proof if its address has an account.
import { useState } from "preact/hooks";
import { isRefusal, read, write } from "@/api/client";
import { isSameAddress, useOwnAddress } from "@/api/own-address";
import { businessUrl, readProvider, staffUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { logOut } from "@/app/header";
import { Redirect } from "@/app/routing";
import { useNavigate, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { ActionButton, ErrorMessage, Form, useAction } from "@/ui/action";
import { Loaded, NotFound, Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { changeOf, useContactChange } from "./contact-change";
import { explainBadLink, PasswordField, useOtp } from "./credentials";
import { FirstPassword } from "./identity";
import { linkParts, provenBy } from "./purpose";

interface Props {
  login: string;
  code: string;
}

/** A link has no `address` before cluster version 5. */
function Confirm({ login, code, address }: Props & { address?: Schemas["ProvenEmail"] }) {
  const navigate = useNavigate();
  const query = useQuery(() => read("/v1/users/{login}/profile", { login }), [login]);
  const [password, setPassword] = useState("");
  const { otp, field, watch } = useOtp(query.data?.recovery_codes !== undefined);
  const byPassword = address && !query.data?.no_password;
  const [change, setChange] = useContactChange();
  const save = async () => {
    const sent = byPassword
      ? write("post", "/v1/email", {}, { login, password, address, otp })
      : write("post", "/v1/users/{login}/confirm", { login }, { code });
    await sent.catch(watch).catch(explainBadLink);
    const { login_email, confirmed_email, profile } = query.data ?? {};
    setChange({ ...change, ...changeOf("email", login_email ?? confirmed_email, address?.email ?? profile?.email) });
    navigate("/account", true);
  };
  return (
    <Page title={t("Confirm your e-mail address")} subtitle={address?.email} class="narrow">
      <Loaded query={query}>
        {({ no_password, confirmed_email, login_email = confirmed_email }) =>
          no_password && login_email ? (
            <FirstPassword />
          ) : (
            <Form
              onSubmit={save}
              submit={t("Confirm my address")}
              class="card"
              buttons={<a href="/account">{t("Ask for a new link")}</a>}
            >
              {byPassword && <PasswordField value={password} onChange={setPassword} />}
              {byPassword && field}
            </Form>
          )
        }
      </Loaded>
    </Page>
  );
}

/** Logs out, and opens the link again. */
function switchAccount() {
  const path = location.pathname;
  const link = storage.get(path) ?? "";
  return logOut(() => {
    storage.set(path, link);
    location.replace(path);
  });
}

function Join({
  id,
  login,
  code,
  email,
  group_invitation,
}: Props & { id: string; email?: string; group_invitation?: string }) {
  const navigate = useNavigate();
  const own = useOwnAddress();
  const { busy, error, run } = useAction();
  const query = useQuery(() => readProvider(id), [id]);
  const join = async () => {
    await write("post", "/v1/providers/{id}/invitations/accept", { id }, { login, code, group_invitation }).catch(
      (refusal: unknown) => {
        throw isRefusal(refusal, "NO_INVITATION")
          ? new InputError(
              t("This invitation was withdrawn, has expired or was already used. Ask the business for a new one."),
            )
          : refusal;
      },
    );
    if (group_invitation) toast(t("You are now a member."));
    navigate(group_invitation ? businessUrl({ id }) : staffUrl({ id }), true);
  };
  return (
    <Loaded query={query}>
      {({ name }) => (
        <Page
          title={group_invitation ? t("Become a member of {name}", { name }) : t("Join the staff of {name}", { name })}
          class="narrow"
        >
          {email && <p class="user-text">{t("This invitation was sent to {email}.", { email })}</p>}
          <Loaded query={own}>
            {account =>
              !email || isSameAddress(email, account) ? (
                <Form onSubmit={join} submit={t("Accept the invitation")} />
              ) : (
                <>
                  <p class="notice warning user-text">{t("You are logged in as {account}.", { account })}</p>
                  <ActionButton class="primary user-text" onClick={switchAccount}>
                    {t("Log out and continue as {email}", { email })}
                  </ActionButton>
                  <button class="user-text" aria-busy={busy} onClick={() => void run(join)}>
                    {t("Accept as {account} instead", { account })}
                  </button>
                  <ErrorMessage error={error} />
                </>
              )
            }
          </Loaded>
        </Page>
      )}
    </Loaded>
  );
}

export default function MailLink() {
  const { login } = useSession();
  const [path] = useState(location.pathname);
  if (location.hash) storage.set(path, location.hash.slice(1));
  const [subject, code, invitation, ...rest] = linkParts(path);
  const address = provenBy(rest);
  if (!subject || !code) return <NotFound />;
  const joins = path.endsWith("/join");
  // An address does not log in before it is confirmed, so the link brings the login.
  const owner = joins ? undefined : subject;
  if (!login)
    return <Redirect to={withQuery(joins && address ? "/register" : "/login", { back: path, login: owner })} />;
  return joins ? (
    <Join id={subject} login={login} code={code} email={rest[0]} group_invitation={invitation} />
  ) : (
    <Confirm login={login} code={code} address={address} />
  );
}

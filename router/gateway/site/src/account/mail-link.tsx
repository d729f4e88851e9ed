// The links /account/confirm#LOGIN/CODE and /account/join#PROVIDER/CODE/[GROUP_INVITATION]/ADDRESS.
// The tab keeps them through a login.
import { useState } from "preact/hooks";
import { isRefusal, read, write } from "@/api/client";
import { useNames } from "@/api/names";
import { businessUrl, readProvider, staffUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import { Redirect } from "@/app/routing";
import { useNavigate, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { Form } from "@/ui/action";
import { Loaded, NotFound, Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { ExistingAccountHint, linkParts } from "./purpose";

interface Props {
  login: string;
  code: string;
}

function Confirm({ login, code }: Props) {
  const navigate = useNavigate();
  const nameOf = useNames();
  const save = async () => {
    await write("post", "/v1/users/{login}/confirm", { login }, { code }).catch((error: unknown) => {
      throw isRefusal(error, "BAD_CODE")
        ? new InputError(t("This link has expired or was already used. Ask for a new one."))
        : error;
    });
    navigate("/account", true);
  };
  return (
    <Page title={t("Confirm your e-mail address")} subtitle={nameOf(login)} class="narrow">
      <Form onSubmit={save} submit={t("Confirm my address")} />
      <ExistingAccountHint />
    </Page>
  );
}

function Join({ id, login, code, group_invitation }: Props & { id: string; group_invitation?: string }) {
  const navigate = useNavigate();
  const nameOf = useNames();
  const query = useQuery(() => readProvider(id), [id]);
  const own = useQuery(() => read("/v1/users/{login}/profile", { login }), [login]).data;
  const join = async () => {
    await write("post", "/v1/providers/{id}/invitations/accept", { id }, { login, code, group_invitation });
    if (group_invitation) toast(t("You are now a member."));
    navigate(group_invitation ? businessUrl({ id }) : staffUrl({ id }), true);
  };
  return (
    <Loaded query={query}>
      {({ name }) => (
        <Page
          title={group_invitation ? t("Become a member of {name}", { name }) : t("Join the staff of {name}", { name })}
          subtitle={nameOf(login)}
          class="narrow"
        >
          <Form onSubmit={join} submit={t("Accept the invitation")} />
          {own?.profile.email && !own.confirmed_email && (
            <p class="notice info user-text">
              {t(
                "To log in with {email}, also open the link in the mail that asks you to confirm it. Until then, log in as {login}.",
                { email: own.profile.email, login },
              )}
            </p>
          )}
        </Page>
      )}
    </Loaded>
  );
}

export default function MailLink() {
  const { login } = useSession();
  const [path] = useState(location.pathname);
  if (location.hash) storage.set(path, location.hash.slice(1));
  const [subject, code, invitation] = linkParts(path);
  if (!subject || !code) return <NotFound />;
  const joins = path.endsWith("/join");
  // An address does not log in before it is confirmed, so the link brings the login.
  const owner = joins ? undefined : subject;
  if (!login) return <Redirect to={withQuery("/login", { back: path, login: owner })} />;
  return joins ? (
    <Join id={subject} login={login} code={code} group_invitation={invitation} />
  ) : (
    <Confirm login={login} code={code} />
  );
}

// The links /account/confirm#LOGIN/CODE and /account/join#PROVIDER/CODE. The tab keeps them through a login.
import { useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { readProvider, staffUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import { Redirect } from "@/app/routing";
import { useNavigate, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { Form } from "@/ui/action";
import { Loaded, NotFound, Page } from "@/ui/page";
import { InputError } from "@/ui/refusals";

interface Props {
  login: string;
  code: string;
}

function Confirm({ login, code }: Props) {
  const navigate = useNavigate();
  const save = async () => {
    await write("post", "/v1/users/{login}/confirm", { login }, { code }).catch((error: unknown) => {
      throw isRefusal(error, "BAD_CODE")
        ? new InputError(t("This link has expired or was already used. Ask for a new one."))
        : error;
    });
    navigate("/account", true);
  };
  return (
    <Page title={t("Confirm your e-mail address")} subtitle={login} class="narrow">
      <Form onSubmit={save} submit={t("Confirm my address")} />
    </Page>
  );
}

function Join({ id, login, code }: Props & { id: string }) {
  const navigate = useNavigate();
  const query = useQuery(() => readProvider(id), [id]);
  const join = async () => {
    await write("post", "/v1/providers/{id}/invitations/accept", { id }, { login, code });
    navigate(staffUrl({ id }), true);
  };
  return (
    <Loaded query={query}>
      {({ name }) => (
        <Page title={t("Join the staff of {name}", { name })} subtitle={login} class="narrow">
          <Form onSubmit={join} submit={t("Accept the invitation")} />
        </Page>
      )}
    </Loaded>
  );
}

export default function MailLink() {
  const { login } = useSession();
  const [path] = useState(location.pathname);
  if (location.hash) storage.set(path, location.hash.slice(1));
  const [subject, code] = storage.get(path)?.split("/") ?? [];
  if (!subject || !code) return <NotFound />;
  if (!login) return <Redirect to={withQuery("/login", { back: path })} />;
  return path.endsWith("/join") ? (
    <Join id={subject} login={login} code={code} />
  ) : (
    <Confirm login={login} code={code} />
  );
}

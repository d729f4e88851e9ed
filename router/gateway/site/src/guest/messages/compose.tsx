// The first message to a business (?to=PROVIDER), or to people by their logins.
import { read, write } from "@/api/client";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import { useNavigate, useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { TextField, useDraft } from "@/ui/fields";
import { Loaded, Page } from "@/ui/page";

async function startWithPeople(logins: string, title: string, login: string | undefined) {
  const names = logins.split(/[\s,;]+/).filter(Boolean);
  const found = await Promise.all(names.map(name => read("/v1/people/{login}", { login: name })));
  const body = { login, people: found.map(one => ({ person: one.person, login: one.login })) };
  const [only] = found;
  if (only && found.length === 1 && !title)
    return write("put", "/v1/conversations/{id}", { id: only.conversation }, body);
  return write("post", "/v1/conversations", {}, { ...body, title: title || undefined });
}

export default function Compose() {
  const login = useSession().login ?? undefined;
  const navigate = useNavigate();
  const [{ to, about }] = useQueryString();
  const provider = useQuery(async () => (to ? read("/v1/providers/{id}", { id: to }) : null), [to]);
  const { draft, bind } = useDraft({ logins: "", title: "", text: "" });
  const send = async () => {
    const { id } = await (to
      ? write("post", "/v1/providers/{id}/conversation", { id: to }, { login })
      : startWithPeople(draft.logins, draft.title.trim(), login));
    await write("post", "/v1/conversations/{id}/messages", { id }, { text: (about ? `#${about}\n` : "") + draft.text });
    navigate(`/messages/${id}`, true);
  };
  return (
    <Loaded query={provider}>
      {business => (
        <Page
          title={business ? t("Write to {name}", { name: business.name }) : t("Write to a person")}
          subtitle={about && `${t("Reference")} ${about}`}
          class="narrow"
        >
          <Form onSubmit={send} submit={t("Send")} class="card">
            {!business && (
              <>
                <TextField
                  label={t("To")}
                  hint={t("A login, or several with commas between them")}
                  required
                  {...bind("logins")}
                />
                <TextField label={t("Name of the group (optional)")} maxLength={120} {...bind("title")} />
              </>
            )}
            <TextField label={t("Your message")} rows={5} required maxLength={3900} {...bind("text")} />
          </Form>
        </Page>
      )}
    </Loaded>
  );
}

import { isRefusal, read, write } from "@/api/client";
import { useLoginOptions } from "@/api/login-options";
import { useNames } from "@/api/names";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { formatDay } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { ActionButton, Form, useAction, ErrorMessage } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Checkbox, RadioGroup, SelectField, TextField, useDraft } from "@/ui/fields";
import { Loaded, Table } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { mayAddLogins } from "../parts/address-login";
import { linkWarning } from "../parts/link";
import { FormSection, Section } from "../parts/section";
import { Invitations, RequireFactor } from "../privacy/access";
import { SettingsPage } from "./frame";
import { positionFields, positionOf, positionsAt, type Position } from "./roles";

function MemberRow({ member: { member, login, since_at, ...rest } }: { member: Schemas["Member"] }) {
  const role = positionOf(rest);
  const provider = useProvider();
  const { id, owner, zone } = provider;
  const session = useSession();
  const { error, run } = useAction();
  const nameOf = useNames();
  const isMe = member === session.user;
  const name = isMe
    ? t("{login} (you)", { login: nameOf(session.login ?? "") })
    : login
      ? nameOf(login)
      : member === owner
        ? t("The main owner")
        : t("Account or API key …{id}", { id: member.slice(-6) });
  const setRole = async (next: Position) => {
    const question = {
      title: t("Give up your role as owner?"),
      text: t("You can then no longer change the settings."),
      button: t("Give it up"),
    };
    if (isMe && !(await confirm(question))) return;
    const text = role === "owner" && (await linkWarning(id, member));
    if (
      text &&
      !(await confirm({ title: t("Change the role of {name}?", { name }), text, button: t("Change the role") }))
    )
      return;
    await write(
      "post",
      "/v1/providers/{id}/members",
      { id },
      { members: [{ ...(login ? { login } : { member }), ...positionFields(next) }] },
    );
    toast(t("The role of {name} is changed.", { name }));
  };
  const remove = async () => {
    if (
      await confirm({
        title: t("Remove {name}?", { name }),
        text: sentences(t("They lose access at once."), await linkWarning(id, member)),
        button: t("Remove from staff"),
        danger: true,
      })
    )
      await write("delete", "/v1/providers/{id}/members/{member}", { id, member });
  };
  return (
    <tr>
      <th scope="row">{name}</th>
      <td>
        {member === owner ? (
          t("Owner")
        ) : (
          <SelectField
            label={t("Role of {name}", { name })}
            hideLabel
            options={positionsAt(provider, role).map(([value, text]) => [value, text])}
            value={role}
            onChange={next => void run(() => setRole(next))}
          />
        )}
        <ErrorMessage error={error} />
      </td>
      <td class="wide-only">{formatDay(since_at, zone)}</td>
      <td class="owner-actions">
        {member !== owner && (
          <ActionButton class="small danger" label={t("Remove {name}", { name })} onClick={remove}>
            {t("Remove")}
          </ActionButton>
        )}
      </td>
    </tr>
  );
}

function AddMember() {
  const provider = useProvider();
  const { id } = provider;
  const { draft, bind, change } = useDraft<{ login: string; role: Position }>({ login: "", role: "staff" });
  const options = useLoginOptions();
  const mail = options.data?.mail;
  const invites = mail && draft.login.includes("@");
  const invite = async () => {
    const { email } = await write(
      "post",
      "/v1/providers/{id}/invitations",
      { id },
      { email: draft.login, ...positionFields(draft.role) },
    );
    toast(t("A link is on its way to {email}.", { email }));
    change({ login: "" });
  };
  const add = async () => {
    if (!(await mayAddLogins([draft.login]))) return;
    await write(
      "post",
      "/v1/providers/{id}/members",
      { id },
      { members: [{ login: draft.login, ...positionFields(draft.role) }] },
    ).catch((error: unknown) => {
      throw isRefusal(error, "NO_USER")
        ? new InputError(
            t("Nobody has the login {login}. Check it, or ask them to register first.", { login: draft.login }),
          )
        : error;
    });
    toast(t("{login} is added. They find your business under “My business”.", { login: draft.login }));
    change({ login: "" });
  };
  return (
    <Section
      title={t("Add somebody")}
      help={
        mail
          ? t("An e-mail address gets an invitation. A login is added at once.")
          : t("They first create an account at {origin}/register, and tell you their login.", {
              origin: location.origin,
            })
      }
    >
      <Form
        onSubmit={invites ? invite : add}
        submit={invites ? t("Send the invitation") : t("Add to staff")}
        disabled={options.loading}
      >
        <div class="owner-fields">
          <TextField
            label={t("E-mail or login")}
            required
            minLength={3}
            maxLength={254}
            autocomplete="off"
            {...bind("login")}
          />
        </div>
        <RadioGroup
          label={t("Role")}
          options={positionsAt(provider).map(([role, name, rights]) => [
            role,
            <>
              {name}
              <small>{rights}</small>
            </>,
          ])}
          {...bind("role")}
        />
      </Form>
    </Section>
  );
}

function WaiterRights() {
  const { id, waiters_correct = true, waiters_see_guests = true } = useProvider();
  const { draft, bind } = useDraft({ waiters_correct, waiters_see_guests });
  return (
    <FormSection title={t("What waiters may do")} onSave={() => write("patch", "/v1/providers/{id}", { id }, draft)}>
      <Checkbox label={t("Refund, take payments back and lower bills")} {...bind("waiters_correct")} />
      <Checkbox label={t("Read and change the guest register")} {...bind("waiters_see_guests")} />
    </FormSection>
  );
}

export default function StaffPage() {
  const { id } = useProvider();
  const query = useQuery(() => read("/v1/providers/{id}/members", { id }), [id]);
  return (
    <SettingsPage title={t("Staff")}>
      <Section title={t("Who works here")}>
        <Loaded query={query}>
          {({ members }) =>
            members.length === 0 ? (
              <p class="notice warning">
                {t(
                  "No staff are listed yet, so every account with the role “staff” can work here. That ends when you add the first person, so add everybody who needs access.",
                )}
              </p>
            ) : (
              <Table wraps label={t("Members ## of the staff")}>
                <thead>
                  <tr>
                    <th>{t("Name")}</th>
                    <th>{t("Role")}</th>
                    <th class="wide-only">{t("Since")}</th>
                    <th class="owner-actions">{t("Actions")}</th>
                  </tr>
                </thead>
                <tbody>
                  {members.map(member => (
                    <MemberRow key={member.member} member={member} />
                  ))}
                </tbody>
              </Table>
            )
          }
        </Loaded>
        <Invitations invitations={query.data?.invitations} />
      </Section>
      <AddMember />
      {query.data?.members.some(({ job }) => job === "waiter") && <WaiterRights />}
      {query.data && <RequireFactor required={query.data.factor_required} />}
    </SettingsPage>
  );
}

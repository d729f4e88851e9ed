import { isRefusal, readAll, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Role } from "@/api/role";
import { useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { formatDay } from "@/lib/dates";
import { ActionButton, Form, useAction, ErrorMessage } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { RadioGroup, SelectField, TextField, useDraft } from "@/ui/fields";
import { Loaded, Table } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { linkWarning } from "../parts/link";
import { Section } from "../parts/section";
import { SettingsPage } from "./frame";

const roles: [role: Role, name: string, rights: string][] = [
  ["staff", "Front desk", "Bookings, orders, payments and reports."],
  ["kitchen", "Kitchen", "Orders and sold-out dishes. No money."],
  ["courier", "Courier", "Claims and delivers orders."],
  ["owner", "Owner", "Everything, including prices, settings and staff."],
];

function MemberRow({ member: { member, login, role, since_at } }: { member: Schemas["Member"] }) {
  const { id, owner, zone } = useProvider();
  const session = useSession();
  const { error, run } = useAction();
  const isMe = member === session.user;
  const name = isMe
    ? `${session.login} (you)`
    : (login ?? (member === owner ? "The main owner" : `Account or API key …${member.slice(-6)}`));
  const setRole = async (next: Role) => {
    const question = {
      title: "Give up your role as owner?",
      text: "You can then no longer change the settings.",
      button: "Give it up",
    };
    if (isMe && !(await confirm(question))) return;
    const text = role === "owner" && (await linkWarning(id, member));
    if (text && !(await confirm({ title: `Change the role of ${name}?`, text, button: "Change the role" }))) return;
    await write(
      "post",
      "/v1/providers/{id}/members",
      { id },
      { members: [{ ...(login ? { login } : { member }), role: next }] },
    );
    toast(`The role of ${name} is changed.`);
  };
  const remove = async () => {
    if (
      await confirm({
        title: `Remove ${name}?`,
        text: `They lose access at once. ${await linkWarning(id, member)}`,
        button: "Remove from staff",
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
          "Owner"
        ) : (
          <SelectField
            label={`Role of ${name}`}
            hideLabel
            options={roles.map(([value, text]) => [value, text])}
            value={role}
            onChange={next => void run(() => setRole(next))}
          />
        )}
        <ErrorMessage error={error} />
      </td>
      <td class="wide-only">{formatDay(since_at, zone)}</td>
      <td class="owner-actions">
        {member !== owner && (
          <ActionButton class="small danger" label={`Remove ${name}`} onClick={remove}>
            Remove
          </ActionButton>
        )}
      </td>
    </tr>
  );
}

function AddMember() {
  const { id, kind } = useProvider();
  const { draft, bind, change } = useDraft<{ login: string; role: Role }>({ login: "", role: "staff" });
  const add = async () => {
    await write("post", "/v1/providers/{id}/members", { id }, { members: [draft] }).catch((error: unknown) => {
      throw isRefusal(error, "NO_USER")
        ? new InputError(`Nobody has the login ${draft.login}. Check it, or ask them to register first.`)
        : error;
    });
    toast(`${draft.login} is added. They find your business under “My business”.`);
    change({ login: "" });
  };
  const offered = roles.filter(([role]) => kind === "restaurant" || role === "staff" || role === "owner");
  return (
    <Section
      title="Add somebody"
      help={`They first create an account at ${location.origin}/register, and tell you their login.`}
    >
      <Form onSubmit={add} submit="Add to staff">
        <div class="owner-fields">
          <TextField label="Their login" required minLength={3} maxLength={64} autocomplete="off" {...bind("login")} />
        </div>
        <RadioGroup
          label="Role"
          options={offered.map(([role, name, rights]) => [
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

export default function StaffPage() {
  const { id } = useProvider();
  const query = useQuery(() => readAll("/v1/providers/{id}/members", { id }, page => page.members), [id]);
  return (
    <SettingsPage title="Staff">
      <Section title="Who works here">
        <Loaded query={query}>
          {members =>
            members.length === 0 ? (
              <p class="notice warning">
                No staff are listed yet, so every account with the role “staff” can work here. That ends when you add
                the first person, so add everybody who needs access.
              </p>
            ) : (
              <Table label="Members">
                <thead>
                  <tr>
                    <th>Login</th>
                    <th>Role</th>
                    <th class="wide-only">Since</th>
                    <th class="owner-actions">Actions</th>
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
      </Section>
      <AddMember />
    </SettingsPage>
  );
}

// /staff/PROVIDER/members: who is in which customer group, and until when.
import { useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { readLoginOptions, useLoginOptions } from "@/api/login-options";
import { useNames } from "@/api/names";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import type { Schemas } from "@/api/types";
import { byText } from "@/desk/shared/bookings";
import { useOffers } from "@/desk/shared/offers";
import { useQueryString } from "@/lib/address";
import { formatDay, today } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { matches } from "@/restaurant/menu/menu";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { SelectField, TextField, useDraft } from "@/ui/fields";
import { Badge, Empty, Loaded, Page, Table } from "@/ui/page";
import { explain, InputError } from "@/ui/refusals";
import { mayAddLogins } from "../parts/address-login";
import { hasDates } from "../parts/words";
import { readGroupCustomers, useGroupNames, usualGroup } from "./groups";
import "../parts/parts.css";

const LOGINS_PER_CALL = 64;

type Membership = Schemas["GroupMembership"] & Omit<Schemas["GroupCustomer"], "groups"> & { name: string };

function MemberForm({ groups, member, onClose }: { groups: string[]; member?: Membership; onClose: () => void }) {
  const provider = useProvider().id;
  const options = useLoginOptions();
  const invites = options.data?.mail && options.data.aliases;
  const { draft, change, bind } = useDraft({
    logins: "",
    group: member?.group ?? groups[0] ?? "",
    newGroup: "",
    last_day: member?.last_day,
  });
  const save = async () => {
    const people = member
      ? [member.invited ?? member.login]
      : [...new Set(draft.logins.split(/[\s,;]+/).filter(Boolean))];
    if (people.length === 0) throw new InputError(t("Enter at least one login."));
    const emails = people.filter(one => (member ? member.invited : invites && one.includes("@")));
    const logins = people.filter(one => !emails.includes(one));
    if (!member && !(await mayAddLogins(logins))) return;
    const values = { group: draft.group || draft.newGroup.trim(), last_day: draft.last_day || undefined };
    const unknown: string[] = [];
    // A refusal does not say which login is wrong, so a refused list is halved until that is known.
    const add = async (some: string[]) => {
      try {
        await write("post", "/v1/providers/{provider}/groups", { provider }, { ...values, logins: some });
      } catch (error) {
        if (!isRefusal(error, "NO_USER", "BAD_LOGIN")) throw error;
        const half = Math.floor(some.length / 2);
        if (half === 0) unknown.push(...some);
        else for (const part of [some.slice(0, half), some.slice(half)]) await add(part);
      }
    };
    for (let at = 0; at < logins.length; at += LOGINS_PER_CALL) await add(logins.slice(at, at + LOGINS_PER_CALL));
    for (const [index, email] of emails.entries()) {
      await write("post", "/v1/providers/{provider}/groups/invitations", { provider }, { ...values, email }).catch(
        (error: unknown) => {
          change({ logins: [...emails.slice(index), ...unknown].join("\n") });
          throw new InputError(`${email}: ${explain(error)}`);
        },
      );
    }
    if (unknown.length === 0) return onClose();
    change({ logins: unknown.join("\n") });
    const others = unknown.length < people.length ? ` ${t("The others have been added.")}` : "";
    throw new InputError(
      t("There is no account for {logins}. Check the spelling, or ask them to register.", {
        logins: unknown.join(", "),
      }) + others,
    );
  };
  return (
    <Form onSubmit={save} submit={t("Save")} disabled={options.loading}>
      {!member && (
        <>
          <TextField
            label={t("E-mail addresses or logins")}
            hint={
              invites
                ? sentences(
                    t("One on each line."),
                    t("An e-mail address gets an invitation. A login is added at once."),
                  )
                : t("One on each line. Members first create an account at {origin}/register.", {
                    origin: location.origin,
                  })
            }
            rows={4}
            required
            {...bind("logins")}
          />
          <SelectField
            label={t("Group")}
            options={[...groups.map(name => [name, name] as const), ["", t("A new group")]]}
            {...bind("group")}
          />
          {!draft.group && (
            <TextField
              label={t("Name of the group")}
              required
              maxLength={40}
              placeholder={t("Juniors")}
              {...bind("newGroup")}
            />
          )}
        </>
      )}
      <TextField
        label={t("Last day of membership")}
        hint={t("Empty: it does not end.")}
        type="date"
        {...bind("last_day")}
      />
    </Form>
  );
}

function RuleLinks() {
  const provider = useProvider();
  const offers = useOffers().data?.filter(hasDates) ?? [];
  if (offers.length === 0) return null;
  return (
    <p class="notice info row">
      {t("Set the members' price and how far ahead they book:")}{" "}
      {offers.map(({ id, name }) => (
        <a key={id} href={staffUrl(provider, `/settings/offers/${id}?tab=members`)}>
          {name}
        </a>
      ))}
    </p>
  );
}

export default function Members() {
  const { id: provider, zone } = useProvider();
  const role = useRole();
  const [{ find = "" }, setQuery] = useQueryString();
  const [editing, setEditing] = useState<{ member?: Membership } | undefined>(undefined);
  const groups = useGroupNames().data;
  const nameOf = useNames();
  const query = useQuery(
    async () => readGroupCustomers(provider, (await readLoginOptions()).aliases || undefined),
    [provider],
  );
  const members = (query.data ?? [])
    .toSorted((a, b) => byText(a.invited ?? a.login, b.invited ?? b.login))
    .flatMap(({ groups, ...who }) => groups.map(one => ({ ...one, ...who, name: who.invited ?? nameOf(who.login) })))
    .filter(({ name, login, group }) => matches(find, name, login, group));
  const remove = async ({ name, group, customer }: Membership) => {
    if (
      await confirm({
        title: t("Remove {login} from {group}?", { login: name, group }),
        text: t("Their bookings stay."),
        button: t("Remove member"),
        danger: true,
      })
    )
      await write("post", "/v1/providers/{provider}/groups/remove", { provider }, { group, customer });
  };
  const close = () => setEditing(undefined);
  const actions = (
    <>
      <TextField
        label={t("Find a member")}
        placeholder={t("Find a member")}
        hideLabel
        type="search"
        value={find}
        onChange={text => setQuery({ find: text })}
      />
      <button class="primary" disabled={!groups} onClick={() => setEditing({})}>
        {t("Add members")}
      </button>
    </>
  );
  return (
    <Page title={t("Members")} class="desk-page" actions={actions}>
      {role === "owner" && <RuleLinks />}
      <Loaded query={query}>
        {() =>
          members.length === 0 ? (
            <Empty>{find ? t("No member matches.") : t("There are no members yet.")}</Empty>
          ) : (
            <Table wraps label={t("Memberships")}>
              <thead>
                <tr>
                  <th>{t("Name")}</th>
                  <th>{t("Group")}</th>
                  <th>{t("Last day")}</th>
                  <th class="owner-actions">{t("Actions")}</th>
                </tr>
              </thead>
              <tbody>
                {members.map(member => (
                  <tr key={member.customer + member.group}>
                    <th scope="row">
                      {member.name}{" "}
                      {member.expires_at && (
                        <Badge tone="warning">
                          {Date.parse(member.expires_at) > Date.now() ? t("Invited") : t("Invitation expired")}
                        </Badge>
                      )}
                    </th>
                    <td>{member.group}</td>
                    <td>
                      {member.last_day ? formatDay(member.last_day) : t("No end")}{" "}
                      {member.last_day && member.last_day < today(zone) && <Badge tone="warning">{t("Ended")}</Badge>}
                    </td>
                    <td class="owner-actions">
                      <ActionButton
                        class="small"
                        label={t("Change last day: {login}", { login: member.name })}
                        onClick={() => setEditing({ member })}
                      >
                        {t("Change last day")}
                      </ActionButton>
                      <ActionButton
                        class="small danger"
                        label={t("Remove {login}", { login: member.name })}
                        onClick={() => remove(member)}
                      >
                        {t("Remove")}
                      </ActionButton>
                    </td>
                  </tr>
                ))}
              </tbody>
            </Table>
          )
        }
      </Loaded>
      {editing && (
        <Dialog title={editing.member?.name ?? t("Add members")} onClose={close}>
          <MemberForm groups={groups?.length ? groups : [usualGroup()]} member={editing.member} onClose={close} />
        </Dialog>
      )}
    </Page>
  );
}

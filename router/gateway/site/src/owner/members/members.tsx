// /staff/PROVIDER/members: who is in which customer group, and until when.
import { useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import type { Schemas } from "@/api/types";
import { byText } from "@/desk/shared/bookings";
import { useOffers } from "@/desk/shared/offers";
import { useQueryString } from "@/lib/address";
import { formatDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { matches } from "@/restaurant/menu/menu";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { SelectField, TextField, useDraft } from "@/ui/fields";
import { Badge, Empty, Loaded, Page, Table } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { hasDates } from "../parts/words";
import { readGroupCustomers, useGroupNames, usualGroup } from "./groups";
import "../parts/parts.css";

const LOGINS_PER_CALL = 64;

type Membership = Schemas["GroupMembership"] & { customer: string; login: string };

function MemberForm({ groups, member, onClose }: { groups: string[]; member?: Membership; onClose: () => void }) {
  const provider = useProvider().id;
  const { draft, change, bind } = useDraft({
    logins: "",
    group: member?.group ?? groups[0] ?? "",
    newGroup: "",
    last_day: member?.last_day,
  });
  const save = async () => {
    const logins = member ? [member.login] : [...new Set(draft.logins.split(/[\s,;]+/).filter(Boolean))];
    if (logins.length === 0) throw new InputError(t("Enter at least one login."));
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
    if (unknown.length === 0) return onClose();
    change({ logins: unknown.join("\n") });
    const others = unknown.length < logins.length ? ` ${t("The others have been added.")}` : "";
    throw new InputError(
      t("There is no account for {logins}. Check the spelling, or ask them to register.", {
        logins: unknown.join(", "),
      }) + others,
    );
  };
  return (
    <Form onSubmit={save} submit={t("Save")}>
      {!member && (
        <>
          <TextField
            label={t("Logins")}
            hint={t("One on each line. Members first create an account at {origin}/register.", {
              origin: location.origin,
            })}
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
  const query = useQuery(() => readGroupCustomers(provider), [provider]);
  const members = (query.data ?? [])
    .flatMap(({ customer, login, groups }) => groups.map(one => ({ ...one, customer, login })))
    .filter(({ login, group }) => matches(find, login, group))
    .sort((a, b) => byText(a.login, b.login));
  const remove = async ({ login, group, customer }: Membership) => {
    if (
      await confirm({
        title: t("Remove {login} from {group}?", { login, group }),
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
            <Table label={t("Memberships")}>
              <thead>
                <tr>
                  <th>{t("Login")}</th>
                  <th>{t("Group")}</th>
                  <th>{t("Last day")}</th>
                  <th class="owner-actions">{t("Actions")}</th>
                </tr>
              </thead>
              <tbody>
                {members.map(member => (
                  <tr key={member.customer + member.group}>
                    <th scope="row">{member.login}</th>
                    <td>{member.group}</td>
                    <td>
                      {member.last_day ? formatDay(member.last_day) : t("No end")}{" "}
                      {member.last_day && member.last_day < today(zone) && <Badge tone="warning">{t("Ended")}</Badge>}
                    </td>
                    <td class="owner-actions">
                      <ActionButton
                        class="small"
                        label={t("Change last day: {login}", { login: member.login })}
                        onClick={() => setEditing({ member })}
                      >
                        {t("Change last day")}
                      </ActionButton>
                      <ActionButton
                        class="small danger"
                        label={t("Remove {login}", { login: member.login })}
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
        <Dialog title={editing.member?.login ?? t("Add members")} onClose={close}>
          <MemberForm groups={groups?.length ? groups : [usualGroup()]} member={editing.member} onClose={close} />
        </Dialog>
      )}
    </Page>
  );
}

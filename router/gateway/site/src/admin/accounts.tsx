import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { usePages } from "@/api/query";
import { useQueryString } from "@/lib/address";
import { formatDay, localZone } from "@/lib/dates";
import { useDebounced } from "@/lib/timers";
import { Checkbox, SelectField, TextField } from "@/ui/fields";
import { Badge, PagedList, Table } from "@/ui/page";
import { AccountDialog, roles } from "./account-dialog";
import { AdminPage } from "./frame";

function AccountList() {
  const [query, change] = useQueryString();
  const [chosen, setChosen] = useState<string | undefined>(undefined);
  const role = roles.find(([name]) => name === query.role)?.[0];
  const filter = { text: useDebounced(query.text?.trim()), role, locked: query.locked ? true : undefined };
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/users", { ...filter, page_size: 50, page_token });
      return { ...page, rows: page.users };
    },
    [filter],
    { keepPrevious: true },
  );
  return (
    <>
      <div class="row end">
        <TextField
          label="Login, name or e-mail"
          type="search"
          maxLength={120}
          value={query.text}
          onChange={text => change({ text })}
        />
        <SelectField
          label="Role"
          options={[["", "Any"], ...roles.map(([name, text]) => [name, text] as const)]}
          value={role ?? ""}
          onChange={next => change({ role: next })}
        />
        <Checkbox label="Only locked" value={filter.locked} onChange={locked => change({ locked })} />
      </div>
      <PagedList pages={pages} empty="No account matches.">
        {users => (
          <Table label="List of accounts">
            <thead>
              <tr>
                <th>Login</th>
                <th>Name</th>
                <th>E-mail</th>
                <th>Roles</th>
                <th>Registered</th>
              </tr>
            </thead>
            <tbody>
              {users.map(user => (
                <tr key={user.id}>
                  <td class="nowrap">
                    <button class="quiet small" onClick={() => setChosen(user.login)}>
                      {user.login}
                    </button>
                    {user.locked && <Badge tone="danger">Locked</Badge>}
                  </td>
                  <td>{user.name}</td>
                  <td>{user.email}</td>
                  <td>
                    {roles
                      .filter(([name]) => user.roles.includes(name))
                      .map(([, text]) => text)
                      .join(", ") || "None"}
                  </td>
                  <td class="nowrap">{formatDay(user.created_at, localZone)}</td>
                </tr>
              ))}
            </tbody>
          </Table>
        )}
      </PagedList>
      {chosen && <AccountDialog login={chosen} onClose={() => setChosen(undefined)} />}
    </>
  );
}

export default function Accounts() {
  return (
    <AdminPage title="Accounts">
      <AccountList />
    </AdminPage>
  );
}

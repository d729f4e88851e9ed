// What an administrator does with one account.
import { useState } from "preact/hooks";
import { isRefusal, read, write } from "@/api/client";
import { useQuery } from "@/api/query";
import { hasRole, useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { CopyField } from "@/owner/parts/section";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Checkbox } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { toast } from "@/ui/toast";
import { EnterMoney } from "./enter-money";

type User = Schemas["GetUserReply"] & { exact_login?: boolean };

const readUser = (login: string): Promise<User> =>
  read("/v1/users/{login}", { login }).catch(async (error: unknown) => {
    if (!isRefusal(error, "AMBIGUOUS_LOGIN")) throw error;
    return { ...(await read("/v1/users/{login}", { login, exact_login: true })), exact_login: true };
  });

export const roles: [role: User["roles"][number], name: string, rights: string][] = [
  ["customer", "Customer", "Books and orders."],
  ["staff", "Staff", "Opens businesses without approval or limit."],
  ["courier", "Courier", "Delivers for older businesses that list no staff."],
  ["operator", "Operator", "Acts for every business, and runs the cluster."],
  ["admin", "Administrator", "The same, and manages accounts."],
];

function Roles({ user, isMe }: { user: User; isMe: boolean }) {
  const [chosen, setChosen] = useState(user.roles);
  const save = async () => {
    await write(
      "put",
      "/v1/users/{login}/roles",
      { login: user.login },
      { roles: chosen, exact_login: user.exact_login },
    );
    toast("Roles saved. New roles apply from the next login, or within five minutes.");
  };
  return (
    <Form onSubmit={save} submit="Save roles">
      <fieldset>
        <legend>Roles</legend>
        {roles.map(([role, name, rights]) => (
          <Checkbox
            key={role}
            label={name}
            hint={rights}
            disabled={isMe && role === "admin"}
            value={chosen.includes(role)}
            onChange={on => setChosen(on ? [...chosen, role] : chosen.filter(other => other !== role))}
          />
        ))}
      </fieldset>
    </Form>
  );
}

function Access({ user: { login, locked, exact_login }, onDeleted }: { user: User; onDeleted: () => void }) {
  const [link, setLink] = useState("");
  const lock = async () => {
    const text = "They are logged out everywhere, and cannot log in until you unlock the account.";
    if (locked || (await confirm({ title: `Lock ${login}?`, text, button: "Lock account", danger: true })))
      await write("put", "/v1/users/{login}/lock", { login }, { unlock: Boolean(locked), exact_login });
  };
  const makeLink = async () => {
    const code = Array.from(crypto.getRandomValues(new Uint8Array(16)), byte =>
      byte.toString(16).padStart(2, "0"),
    ).join("");
    await write("put", "/v1/users/{login}/reset", { login }, { code, exact_login });
    setLink(`${location.origin}/reset#${encodeURIComponent(login)}/${code}`);
  };
  const resetFactor = async () => {
    const text = "Do this only when you are sure who is asking. The password alone then opens the account.";
    if (await confirm({ title: `Turn off two-step login for ${login}?`, text, button: "Turn off", danger: true }))
      await write("delete", "/v1/users/{login}/factor", { login, exact_login });
  };
  const remove = async () => {
    const text = "Its bookings stay, and somebody else can register the login. This cannot be undone.";
    if (!(await confirm({ title: `Delete ${login}?`, text, button: "Delete account", danger: true }))) return;
    await write("delete", "/v1/users/{login}", { login, exact_login });
    onDeleted();
  };
  return (
    <>
      <div class="row">
        <ActionButton onClick={makeLink}>Make a password link</ActionButton>
        <ActionButton onClick={resetFactor}>Turn off two-step login</ActionButton>
        <ActionButton onClick={lock}>{locked ? "Unlock" : "Lock"}</ActionButton>
        <ActionButton class="danger" onClick={remove}>
          Delete
        </ActionButton>
      </div>
      {link && <CopyField label="Link for a new password" hint="It works once, within a day." rows={2} value={link} />}
    </>
  );
}

export function AccountDialog({ login, onClose }: { login: string; onClose: () => void }) {
  const session = useSession();
  const query = useQuery(() => readUser(login), [login]);
  const isAdmin = hasRole(session, "admin");
  return (
    <Dialog title={login} onClose={onClose}>
      <Loaded query={query}>
        {user => (
          <>
            {user.locked && <p class="notice danger">This account is locked.</p>}
            {user.exact_login && <p class="notice danger">This login is the confirmed address of another account.</p>}
            {isAdmin ? (
              <Roles user={user} isMe={user.id === session.user} />
            ) : (
              <p>Only administrators change accounts.</p>
            )}
            {isAdmin && user.id !== session.user && <Access user={user} onDeleted={onClose} />}
            <div>
              <EnterMoney owner={user.id} name={login} />
            </div>
          </>
        )}
      </Loaded>
    </Dialog>
  );
}

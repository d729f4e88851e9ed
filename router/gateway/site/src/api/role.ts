// What the user is at a provider. It only selects what to show: the server decides what is allowed.
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import { isRefusal, read } from "./client";
import { hasRole } from "./session";
import type { Schemas, Session } from "./types";

type Member = Pick<Schemas["Member"], "role" | "job">;

/** The site shows a job of the staff as a role of its own. */
export type Role = NonNullable<Member["role" | "job"]>;

export const roleOf = ({ role, job }: Member): Role => job ?? role;
export const roleFields = (role: Role): Member =>
  role === "waiter" || role === "housekeeper" ? { role: "staff", job: role } : { role };

export interface Membership {
  role: Role;
  /** False for somebody who handles bookings, but no bills, payments, orders or reports. */
  seesMoney: boolean;
}

export async function readMembership(provider: string, session: Session): Promise<Membership | undefined> {
  if (hasRole(session, "admin", "operator")) return { role: "owner", seesMoney: true };
  try {
    const { members, any_staff } = await read("/v1/providers/{id}/members", { id: provider });
    const own = members.find(({ member }) => member === session.user);
    if (own) return { role: own.job ?? own.role, seesMoney: !own.without_money };
    if (!any_staff || !hasRole(session, "staff", "courier")) return undefined;
    return { role: hasRole(session, "staff") ? "owner" : "courier", seesMoney: true };
  } catch (error) {
    if (isRefusal(error, "FACTOR_REQUIRED")) throw error;
    if (isRefusal(error) && [403, 404].includes(error.problem.status)) return undefined;
    throw error;
  }
}

export const readRole = async (provider: string, session: Session) => (await readMembership(provider, session))?.role;

export const SeesMoneyContext = createContext(true);

export const useSeesMoney = () => useContext(SeesMoneyContext);

export const RoleContext = createContext<Role>("staff");

export const useIsWaiter = () => useContext(RoleContext) === "waiter";

/** A waiter gets the pages of the front desk. */
export function useRole() {
  const role = useContext(RoleContext);
  return role === "waiter" ? "staff" : role;
}

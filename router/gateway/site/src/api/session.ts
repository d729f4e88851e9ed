// Who is logged in.
import { createContext } from "preact";
import { useContext } from "preact/hooks";
import type { Session } from "./types";

export interface SessionState extends Session {
  /** Reads the session again, after a login or a logout. */
  reload: () => Promise<void>;
}

export const SessionContext = createContext<SessionState>({ login: null, roles: [], reload: async () => {} });

export const useSession = () => useContext(SessionContext);

export const hasRole = (session: Session, ...roles: string[]) => session.roles.some(role => roles.includes(role));

/** The login page, which comes back to the present page. */
export const loginUrl = () => `/login?back=${encodeURIComponent(location.pathname + location.search)}`;

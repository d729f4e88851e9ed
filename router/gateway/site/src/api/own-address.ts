import { read } from "./client";
import { useQuery } from "./query";
import { useSession } from "./session";

/** What the user knows their account by: its confirmed address, or else its login, which they then chose themselves. */
export function useOwnAddress() {
  const { login } = useSession();
  return useQuery(async () => {
    if (!login) return "";
    const { login_email, confirmed_email } = await read("/v1/users/{login}/profile", { login });
    return login_email ?? confirmed_email ?? login;
  }, [login]);
}

export const isSameAddress = (a: string | undefined, b: string | undefined) => a?.toLowerCase() === b?.toLowerCase();

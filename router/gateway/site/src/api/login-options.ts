// What this installation can do for accounts.
import { isRefusal, read } from "./client";
import { useQuery } from "./query";

export interface LoginOptions {
  /** Links can be mailed. A cluster before version 5 does not say, and is assumed to. */
  mail: boolean;
  /** Confirmed addresses log in, which needs cluster version 5. */
  aliases: boolean;
}

export const readLoginOptions = (): Promise<LoginOptions> =>
  read("/v1/login/options", {}, { guestKey: "" }).then(
    ({ mail }) => ({ mail, aliases: true }),
    (error: unknown) => {
      if (isRefusal(error, "UPGRADE_PENDING", "NO_SUCH_METHOD")) return { mail: true, aliases: false };
      throw error;
    },
  );

export const useLoginOptions = () => useQuery(readLoginOptions, []);

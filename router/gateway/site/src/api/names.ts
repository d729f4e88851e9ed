// The names that users show to others, for lists that have their logins.
import { useEffect, useRef, useState } from "preact/hooks";
import { pause, read } from "./client";

const GAP_MS = 50; // a long list must not use up the visitor's rate limit

const names = new Map<string, string | undefined>();

export const forgetName = (login: string) => names.delete(login);

/** Returns a function from a login to its name. That is the login while the name loads, and if there is none. */
export function useNames() {
  const [, setLoaded] = useState("");
  const own = useRef({ asked: new Set<string>(), queue: Promise.resolve(), mounted: true }).current;
  useEffect(() => () => void (own.mounted = false), []);
  const load = async (login: string) => {
    if (!own.mounted) return;
    names.set(login, (await read("/v1/people/{login}", { login }).catch(() => undefined))?.name);
    setLoaded(login);
    await pause(GAP_MS);
  };
  return (login: string) => {
    if (!names.has(login) && !own.asked.has(login)) own.queue = own.queue.then(() => load(login));
    own.asked.add(login);
    return names.get(login) ?? login;
  };
}

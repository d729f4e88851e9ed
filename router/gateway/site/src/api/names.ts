// The names that users show to others, for lists that have their logins.
import { useEffect, useRef, useState } from "preact/hooks";
import { pause, read } from "./client";

const GAP_MS = 50; // a long list must not use up the visitor's rate limit

const names = new Map<string, string | undefined>();
const shared = new Set<string>(); // people choose their names, so two can have the same

export const forgetName = (login: string) => names.delete(login);

/** Returns a function from a login to its name. That is the login while the name loads, and if there is none. */
export function useNames() {
  const [, setLoaded] = useState("");
  const own = useRef({ asked: new Set<string>(), queue: Promise.resolve(), mounted: true }).current;
  useEffect(() => () => void (own.mounted = false), []);
  const load = async (login: string) => {
    if (!own.mounted) return;
    const name = (await read("/v1/people/{login}", { login }).catch(() => undefined))?.name;
    if (name && [...names].some(([other, theirs]) => other !== login && theirs === name)) shared.add(name);
    names.set(login, name);
    setLoaded(login);
    await pause(GAP_MS);
  };
  return (login: string) => {
    if (!names.has(login) && !own.asked.has(login)) own.queue = own.queue.then(() => load(login));
    own.asked.add(login);
    const name = names.get(login);
    return name && shared.has(name) ? `${name} (${login})` : (name ?? login);
  };
}

// The name that the user of a login shows to others.
import { useEffect, useState } from "preact/hooks";
import { read } from "./client";

/** It is the login while the name loads, and if there is none. It is read again when `occasion` changes. */
export function usePersonName(login: string | undefined, occasion?: unknown) {
  const [found, setFound] = useState<{ login?: string; name?: string }>({});
  useEffect(() => {
    if (login) read("/v1/people/{login}", { login }, { guestKey: "" }).then(setFound, () => {});
  }, [login, occasion]);
  return (found.login === login && found.name) || login;
}

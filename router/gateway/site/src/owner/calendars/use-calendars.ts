import { useState } from "preact/hooks";
import { readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";

/** All of the provider's calendars, of which there are at most 500. A fetch has no event, so this polls. */
export function useCalendars() {
  const { id: provider } = useProvider();
  const [waiting, setWaiting] = useState(false);
  async function load() {
    const calendars = await readAll("/v1/calendars", { provider }, page => page.calendars);
    setWaiting(calendars.some(({ requested }) => requested));
    return calendars;
  }
  return useQuery(load, [provider], { refreshMs: waiting ? 1500 : 30_000 });
}

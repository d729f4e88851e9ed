// What waits for the user at this business. The server decides that by their role.
import { createContext } from "preact";
import { useEffect } from "preact/hooks";
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery, type Query } from "@/api/query";
import { setTitle } from "@/lib/title";

const REFRESH_MS = 20_000; // a hidden tab follows no events, and its title must stay current

const readInbox = (id: string) => read("/v1/providers/{id}/inbox", { id });

type Inbox = Query<Awaited<ReturnType<typeof readInbox>>>;

export const InboxContext = createContext<Inbox>({
  data: undefined,
  error: undefined,
  loading: true,
  reload: () => {},
});

/** Empty for zero. */
export const countText = ({ data }: Inbox, what: "total" | "orders" | "deliveries") =>
  data?.[what] ? `${data[what]}${data.more ? "+" : ""}` : "";

/** It also keeps the count in the title of the browser's tab. */
export function useInbox(): Inbox {
  const { id } = useProvider();
  const inbox = useQuery(() => readInbox(id), [id], { refreshMs: REFRESH_MS });
  const count = countText(inbox, "total");
  useEffect(() => {
    setTitle({ count });
    return () => setTitle({ count: "" });
  }, [count]);
  return inbox;
}

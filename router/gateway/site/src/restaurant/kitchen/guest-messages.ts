// What guests have written on the board's orders. Showing a message on a ticket does not mark it as read.
import { useContext, useRef } from "preact/hooks";
import { isRefusal, read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { InboxContext } from "@/desk/inbox/use-inbox";

const POLL_MS = 5000;

export interface GuestMessages {
  conversation?: string;
  texts: string[];
  hasEarlier?: boolean;
}

/** The inbox's items by their conversations. */
type Unread = Record<string, string>;
type Cached = GuestMessages & { unread: Unread };

const unreadOf = (items: Schemas["InboxItem"][] = []): Unread =>
  Object.fromEntries(items.flatMap(item => (item.conversation ? [[item.conversation, JSON.stringify(item)]] : [])));

async function readMessages(id: string, provider: string, conversation?: string): Promise<GuestMessages> {
  try {
    conversation ??= (await read("/v1/reservations/{id}/conversation", { id, provider })).conversation;
    if (!conversation) return { texts: [] };
    const { messages, first } = await read("/v1/conversations/{id}/messages", { id: conversation, limit: 20 });
    const texts = messages.filter(({ business, text }) => !business && text).map(({ text }) => text);
    return { conversation, texts, hasEarlier: (messages[0]?.number ?? 0) > first };
  } catch (error) {
    if (isRefusal(error, "NO_RESERVATION", "NO_CONVERSATION", "UPGRADE_PENDING", "NO_SUCH_METHOD"))
      return { texts: [] };
    throw error;
  }
}

/** The inbox does not name a conversation's order, so a new one may belong to any order that has none yet. */
const isOutdated = ({ conversation, unread: before }: Cached, unread: Unread) =>
  conversation ? before[conversation] !== unread[conversation] : Object.keys(unread).some(id => !before[id]);

/**
 * An order is read when it appears and when the inbox changes for it. A message that a colleague reads at once may
 * never show in the inbox, so the orders also take turns: one is read per interval, however many there are.
 */
export function useGuestMessages(orders: string[]) {
  const provider = useProvider().id;
  const inbox = useContext(InboxContext);
  const cache = useRef(new Map<string, Cached>()).current;
  const lastTurn = useRef(0);
  const unread = unreadOf(inbox.data?.items);
  const load = async () => {
    const turn = Math.floor(Date.now() / POLL_MS);
    const due = turn === lastTurn.current ? undefined : orders[turn % orders.length];
    lastTurn.current = turn;
    // Only the first unread message of a conversation is an event of the provider.
    if (due && Object.keys(unread).length > 0) inbox.reload();
    for (const id of cache.keys()) if (!orders.includes(id)) cache.delete(id);
    for (const id of orders) {
      const known = cache.get(id);
      if (!known || id === due || isOutdated(known, unread))
        cache.set(id, { ...(await readMessages(id, provider, known?.conversation)), unread });
    }
  };
  const { error } = useQuery(load, [orders, unread], { refreshMs: POLL_MS });
  return { error, of: (order: string): GuestMessages | undefined => cache.get(order) };
}

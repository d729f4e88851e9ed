// The messages of a conversation, and the form for the next one.
import { useEffect, useRef, useState } from "preact/hooks";
import { read, write } from "@/api/client";
import { useZone } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { useStored } from "@/lib/storage";
import { Form } from "@/ui/action";
import { TextField } from "@/ui/fields";
import { sentText } from "./talk-list";

const PAGE_SIZE = 50;

/** The newest messages, and as many pages before them as the reader has asked for. */
async function readThread(id: string, earlierPages: number) {
  const [about, newest] = await Promise.all([
    read("/v1/conversations/{id}", { id }),
    read("/v1/conversations/{id}/messages", { id, limit: PAGE_SIZE }),
  ]);
  let { messages } = newest;
  const hasEarlier = () => (messages[0]?.number ?? 0) > newest.first;
  for (let pages = 0; pages < earlierPages && hasEarlier(); pages++) {
    const page = await read("/v1/conversations/{id}/messages", { id, limit: PAGE_SIZE, before: messages[0]?.number });
    messages = [...page.messages, ...messages];
  }
  return { ...newest, ...about, messages, hasEarlier: hasEarlier() };
}

/** `open` starts the conversation and returns its id. With it, `id` only names the draft. */
export function Reply({ id, open }: { id: string; open?: () => Promise<string> }) {
  const [text, setText] = useStored(`message:${id}`, "");
  const send = async () => {
    await write("post", "/v1/conversations/{id}/messages", { id: open ? await open() : id }, { text: text.trim() });
    setText("");
  };
  return (
    <Form onSubmit={send} submit={t("Send")} disabled={text.trim() === ""}>
      <TextField label={t("Your message")} rows={3} maxLength={4000} value={text} onChange={setText} />
    </Form>
  );
}

/** It also marks the messages as read, unless the tab is hidden. */
export function useThread(id: string) {
  const [earlierPages, setEarlierPages] = useState(0);
  // It also polls, because a new read mark is not an event.
  const query = useQuery(() => readThread(id, earlierPages), [id, earlierPages], {
    keepPrevious: true,
    refreshMs: 5000,
  });
  const { last = 0, read: mark = 0 } = query.data ?? {};
  // If this fails, the messages merely stay unread.
  useEffect(() => {
    const markRead = () => {
      if (mark < last && !document.hidden)
        write("post", "/v1/conversations/{id}/read", { id }, { read: last }).catch(() => {});
    };
    markRead();
    document.addEventListener("visibilitychange", markRead);
    return () => document.removeEventListener("visibilitychange", markRead);
  }, [mark, last]);
  return { query, showEarlier: () => setEarlierPages(earlierPages + 1) };
}

interface Props {
  thread: Awaited<ReturnType<typeof readThread>>;
  /** The reader's user or provider. The customer of a booking needs none. */
  self?: string;
  /** The name of the other side, or of an author who has no login. */
  other?: string;
  onEarlier: () => void;
}

export function MessageLog({ thread, self, other = t("Guest"), onEarlier }: Props) {
  const { conversation, messages, hasEarlier, last, read_by_all } = thread;
  const zone = useZone();
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => list.current?.scrollTo(0, list.current.scrollHeight), [last]);
  const isOwn = ({ from, business }: Schemas["Message"]) => (self ? from === self : !business);
  const isRead = !conversation.booking && read_by_all >= last;
  return (
    <div class="card message-thread" role="log" aria-label={t("Messages")} tabIndex={0} ref={list}>
      {hasEarlier && (
        <button class="show-more small" onClick={onEarlier}>
          {t("Earlier messages")}
        </button>
      )}
      {messages.map(message => (
        <div key={message.number} class={isOwn(message) ? "message own" : "message"}>
          <p class="user-text">{message.text}</p>
          <small>
            {isOwn(message)
              ? t("You")
              : (message.business ??
                thread.guest_name ??
                (conversation.pair && !conversation.booking ? other : (message.login ?? other)))}
            , {sentText(message.at, zone)}
            {isOwn(message) && message.number === last && isRead && ` · ${t("Read")}`}
          </small>
        </div>
      ))}
    </div>
  );
}

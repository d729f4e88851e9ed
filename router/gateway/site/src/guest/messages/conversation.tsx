// One conversation, for a person or, below /staff, for a business's desk.
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { read, write } from "@/api/client";
import { Live } from "@/api/live";
import { ProviderContext, staffUrl, useZone } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { PageProps } from "@/app/routing";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { useStored } from "@/lib/storage";
import { ActionButton, Form } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { TextField } from "@/ui/fields";
import { Loaded, NotFound, Page } from "@/ui/page";
import { isNotYours } from "../shared/no-access";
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

function Reply({ id }: { id: string }) {
  const [text, setText] = useStored(`message:${id}`, "");
  const send = async () => {
    await write("post", "/v1/conversations/{id}/messages", { id }, { text: text.trim() });
    setText("");
  };
  return (
    <Form onSubmit={send} submit={t("Send")} disabled={text.trim() === ""}>
      <TextField label={t("Your message")} rows={3} maxLength={4000} value={text} onChange={setText} />
    </Form>
  );
}

function Thread({ id }: { id: string }) {
  const zone = useZone();
  const desk = useContext(ProviderContext);
  const { user = "" } = useSession();
  const navigate = useNavigate();
  const [earlierPages, setEarlierPages] = useState(0);
  // It also polls, because a new read mark is not an event.
  const query = useQuery(() => readThread(id, earlierPages), [id, earlierPages], {
    keepPrevious: true,
    refreshMs: 5000,
  });
  const list = useRef<HTMLDivElement>(null);
  const { last = 0, read: mark = 0 } = query.data ?? {};
  useEffect(() => list.current?.scrollTo(0, list.current.scrollHeight), [last]);
  // If this fails, the messages merely stay unread.
  useEffect(() => {
    if (mark < last) write("post", "/v1/conversations/{id}/read", { id }, { read: last }).catch(() => {});
  }, [mark, last]);
  if (isNotYours(query.error)) return <NotFound />;
  const leave = async () => {
    const text = t("You will no longer see its messages, or get new ones.");
    if (
      !(await confirm({ title: t("Leave the conversation"), text, button: t("Leave the conversation"), danger: true }))
    )
      return;
    await write("delete", "/v1/conversations/{id}/people/{person}", { id, person: user });
    navigate("/messages", true);
  };
  return (
    <Loaded query={query}>
      {({ conversation, people, messages, hasEarlier, read_by_all }) => {
        const self = people.some(({ person, left }) => person === user && !left) ? user : conversation.provider;
        const logins = people.flatMap(({ person, login }) => (person !== self && login) || []).join(", ");
        const title = (desk ? logins : (conversation.title ?? logins)) || t("Conversation");
        const back = <a href={desk ? staffUrl(desk, "/messages") : "/messages"}>{t("All messages")}</a>;
        return (
          <Page title={title} class="messages" actions={back}>
            <div class="card message-thread" role="log" aria-label={t("Messages")} tabIndex={0} ref={list}>
              {hasEarlier && (
                <button class="show-more small" onClick={() => setEarlierPages(earlierPages + 1)}>
                  {t("Earlier messages")}
                </button>
              )}
              {messages.map(({ number, from, login, text, at }) => (
                <div key={number} class={from === self ? "message own" : "message"}>
                  <p class="user-text">{text}</p>
                  <small>
                    {from === self ? t("You") : (login ?? title)}, {sentText(at, zone)}
                    {from === self && number === last && read_by_all >= last && ` · ${t("Read")}`}
                  </small>
                </div>
              ))}
            </div>
            <Reply id={id} />
            {self === user && (
              <p>
                <ActionButton class="quiet small" onClick={leave}>
                  {t("Leave the conversation")}
                </ActionButton>
              </p>
            )}
          </Page>
        );
      }}
    </Loaded>
  );
}

export default function Conversation({ id }: PageProps<"id">) {
  return (
    <Live about={id}>
      <Thread id={id} />
    </Live>
  );
}

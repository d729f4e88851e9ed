// One conversation, for a person or, below /staff, for a business's desk.
import { useContext } from "preact/hooks";
import { write } from "@/api/client";
import { Live } from "@/api/live";
import { usePersonName } from "@/api/person-name";
import { ProviderContext, staffUrl } from "@/api/provider";
import { useSession } from "@/api/session";
import type { PageProps } from "@/app/routing";
import { useNavigate, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Loaded, NotFound, Page } from "@/ui/page";
import { isNotYours } from "../shared/no-access";
import { bookingTitle } from "./talk-list";
import { MessageLog, Reply, useThread } from "./thread";

function Thread({ id }: { id: string }) {
  const desk = useContext(ProviderContext);
  const { user = "" } = useSession();
  const navigate = useNavigate();
  const { query, showEarlier } = useThread(id);
  const others = query.data?.people.flatMap(({ person, login }) => (person !== user && login) || []) ?? [];
  const names = usePersonName(others.length === 1 ? others[0] : undefined) ?? others.join(", ");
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
      {thread => {
        const { conversation, people } = thread;
        const self = people.some(({ person, left }) => person === user && !left) ? user : conversation.provider;
        const title = (desk ? names : (conversation.title ?? names)) || t("Conversation");
        const back = <a href={desk ? staffUrl(desk, "/messages") : "/messages"}>{t("All messages")}</a>;
        if (conversation.booking) {
          const folder = conversation.is_order ? "/orders" : "/bookings";
          const url = desk
            ? staffUrl(
                desk,
                thread.reservation
                  ? `${folder}/${thread.reservation}`
                  : withQuery("/bookings", { find: conversation.title }),
              )
            : `${folder}/${conversation.booking}`;
          return (
            <Page
              title={bookingTitle(conversation, thread.guest_name)}
              subtitle={
                !conversation.is_order && t("The customer and all businesses in this booking read these messages.")
              }
              class="messages"
              actions={
                <>
                  <a href={url}>{conversation.is_order ? t("View order") : t("View booking")}</a>
                  {back}
                </>
              }
            >
              <MessageLog thread={thread} self={desk?.id} onEarlier={showEarlier} />
              <Reply id={id} />
            </Page>
          );
        }
        return (
          <Page title={title} class="messages" actions={back}>
            <MessageLog thread={thread} self={self} other={title} onEarlier={showEarlier} />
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

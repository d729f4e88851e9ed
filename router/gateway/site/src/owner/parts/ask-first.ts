// Changes that the server can refuse with NOT_KEPT, so that the owner is asked before anything is lost.
import { isRefusal, write } from "@/api/client";
import type { Body } from "@/api/types";
import { t } from "@/lib/i18n";
import { confirm } from "@/ui/dialog";
import { toastReply } from "@/ui/toast";

interface Question {
  title: string;
  /** What could be sold twice, and why. */
  risk: string;
  button: string;
}

/** `send` passes its argument as `ask_first`. The result is undefined if the owner decided against the change. */
export async function askFirst<Reply extends { warning?: string }>(
  send: (ask_first?: true) => Promise<Reply>,
  { title, risk, button }: Question,
): Promise<Reply | undefined> {
  try {
    return await send(true);
  } catch (error) {
    if (isRefusal(error, "UPGRADE_PENDING")) {
      const reply = await send(); // before cluster version 6, there is no such question
      toastReply(reply, risk);
      return reply;
    }
    if (!isRefusal(error, "NOT_KEPT")) throw error;
    return (await confirm({ title, text: risk, button, danger: true })) ? send() : undefined;
  }
}

/** For an offer with dates. A dish or an ingredient cannot sell again what another has sold. */
export const createOffer = (offer: NonNullable<Body<"post", "/v1/offers">>) =>
  askFirst(ask_first => write("post", "/v1/offers", {}, { ...offer, ask_first }), {
    title: t("Add it although dates could be sold twice?"),
    risk: t("An earlier offer still has bookings. If the new one replaces it, their dates could be sold again."),
    button: t("Add it anyway"),
  });

export const removeUnit = (address: { provider: string; unit: string }) =>
  askFirst(ask_first => write("delete", "/v1/providers/{provider}/units/{unit}", { ...address, ask_first }), {
    title: t("Remove {name} anyway?", { name: address.unit }),
    risk: t("It could still be sold: a portal lists it, or it is the last one of an offer that stays on sale."),
    button: t("Remove it anyway"),
  });

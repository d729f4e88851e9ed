// Opening a room, table or court again that was closed by itself.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Provider } from "@/api/types";
import { isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { toast } from "@/ui/toast";
import { periodText, unitWord } from "../shared/bookings";
import type { Block } from "./model";

/** Nights that are past stay closed, so that reports do not count them as available. */
export async function unblock(provider: Provider, { offer, unit, from = "", to = "" }: Block) {
  const day = today(provider.zone);
  const keep_earlier = isDay(from) && from < day && day < to;
  await write("post", "/v1/offers/{offer}/unblock", { offer }, { unit, at: keep_earlier ? day : from, keep_earlier });
  toast(t("{Noun} {unit} is on sale again.", { ...unitWord(provider), unit }));
}

export function EndBlock({ block, onClose }: { block: Block; onClose: () => void }) {
  const provider = useProvider();
  return (
    <Dialog title={t("{Noun} {unit} is blocked", { ...unitWord(provider), unit: block.unit })} onClose={onClose}>
      <Form onSubmit={() => unblock(provider, block).then(onClose)} submit={t("Open again")}>
        <p class="user-text">
          {periodText(block, provider.zone)}: {block.reason}
        </p>
        {block.calendar && (
          <p class="notice warning">
            {t("This comes from a portal's calendar. Cancel it there, or it will come back.")}
          </p>
        )}
      </Form>
    </Dialog>
  );
}

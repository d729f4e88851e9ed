// Stops customers' orders for a while.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { useNow } from "@/lib/timers";
import { ActionButton } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { nearTime } from "../order/words";

const lengths = () =>
  [
    [15, t("15 minutes")],
    [30, t("30 minutes")],
    [60, t("1 hour")],
    [120, t("2 hours")],
    [480, t("8 hours")],
  ] as const;

export function PauseOrders() {
  const { id, menu, zone } = useProvider();
  const [asking, setAsking] = useState(false);
  const now = useNow(10_000);
  const until = menu?.paused_until_at;
  const pause = async (minutes: number) => {
    await write("post", "/v1/providers/{id}/pause", { id }, { minutes });
    setAsking(false);
  };
  if (until && Date.parse(until) > Math.max(now, Date.now()))
    return (
      <>
        <Badge tone="danger">{t("Orders are paused until {time}", { time: nearTime(until, zone) })}</Badge>
        <ActionButton onClick={() => pause(0)}>{t("Resume orders")}</ActionButton>
      </>
    );
  return (
    <>
      <button type="button" onClick={() => setAsking(true)}>
        {t("Pause orders")}
      </button>
      {asking && (
        <Dialog title={t("Pause orders")} onClose={() => setAsking(false)}>
          <p>{t("Guests can still order for a time after the pause, and the desk can order as usual.")}</p>
          <div class="row">
            {lengths().map(([minutes, text]) => (
              <ActionButton key={minutes} onClick={() => pause(minutes)}>
                {text}
              </ActionButton>
            ))}
          </div>
        </Dialog>
      )}
    </>
  );
}

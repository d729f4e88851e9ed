// Stops customers' orders for a while.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useNow } from "@/lib/timers";
import { ActionButton } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Badge } from "@/ui/page";
import { nearTime } from "../order/words";

const LENGTHS = [
  [15, "15 minutes"],
  [30, "30 minutes"],
  [60, "1 hour"],
  [120, "2 hours"],
  [480, "8 hours"],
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
        <Badge tone="danger">Orders are paused until {nearTime(until, zone)}</Badge>
        <ActionButton onClick={() => pause(0)}>Resume orders</ActionButton>
      </>
    );
  return (
    <>
      <button type="button" onClick={() => setAsking(true)}>
        Pause orders
      </button>
      {asking && (
        <Dialog title="Pause orders" onClose={() => setAsking(false)}>
          <p>Guests can still order for a time after the pause, and the desk can order as usual.</p>
          <div class="row">
            {LENGTHS.map(([minutes, text]) => (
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

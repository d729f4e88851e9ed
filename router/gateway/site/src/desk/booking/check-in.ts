import { write } from "@/api/client";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { toastCheckIn } from "@/ui/toast";
import { unitsText, unitWord, type Booking } from "../shared/bookings";

export async function checkIn(provider: Provider, { id, name, version }: Booking) {
  const now = await write("post", "/v1/reservations/{id}/check-in", { id }, { version });
  const units = unitsText(now);
  const dirty = now.assignments?.some(one => one.dirty) ? ` ${t("It is not clean yet.")}` : "";
  toastCheckIn(
    now,
    (units
      ? t("{name} is checked in: {noun} {units}.", { ...unitWord(provider), name, units })
      : t("{name} is checked in.", { name })) + dirty,
    { undo: () => write("post", "/v1/reservations/{id}/undo", { id }, { version: now.version }) },
  );
}

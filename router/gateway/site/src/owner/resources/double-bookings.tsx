// Warns of coming bookings that need the same room, court or resource.
import { useEffect, useState } from "preact/hooks";
import { isRefusal, read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { dotted } from "@/guest/shared/items";
import { formatTime } from "@/lib/dates";
import { t } from "@/lib/i18n";

const LISTED_MAX = 100;

interface Found {
  conflicts: Schemas["Conflict"][];
  incomplete: boolean;
}

async function readConflicts(provider: string, signal: AbortSignal): Promise<Found> {
  const conflicts: Found["conflicts"] = [];
  let incomplete = false;
  let first_day: string | undefined;
  try {
    do {
      const page = await read("/v1/providers/{provider}/double-bookings", { provider, first_day }, { signal });
      conflicts.push(...page.conflicts);
      incomplete ||= page.unlisted > 0 || page.unchecked === true;
      first_day = page.next_day;
    } while (first_day && conflicts.length < LISTED_MAX);
  } catch (error) {
    incomplete = !isRefusal(error, "UPGRADE_PENDING", "NO_SUCH_METHOD");
  }
  return { conflicts, incomplete: incomplete || first_day !== undefined };
}

export function DoubleBookings() {
  const provider = useProvider();
  const [found, setFound] = useState<Found | undefined>(undefined);
  // Not a query: the check is too costly to repeat after every event.
  useEffect(() => {
    const controller = new AbortController();
    void readConflicts(provider.id, controller.signal).then(all => controller.signal.aborted || setFound(all));
    return () => controller.abort();
  }, [provider.id]);
  const gap = found?.incomplete ? <small>{t("The check for double bookings is incomplete.")}</small> : null;
  if (!found?.conflicts.length) return gap;
  return (
    <div class="notice warning stack tight" role="status">
      <strong>{t("These are booked twice. Move or cancel a booking in each line.")}</strong>
      <ul class="plain-list stack tight">
        {found.conflicts.map(({ name, starts_at, bookings, more }, index) => (
          <li key={index} class="row">
            {dotted(name, formatTime(starts_at, provider.zone))}
            {bookings.map(({ reservation, reference, guest }) => (
              <a key={reservation} href={staffUrl(provider, `/bookings/${reservation}`)}>
                {dotted(guest, reference)}
              </a>
            ))}
            {more && "…"}
          </li>
        ))}
      </ul>
      {gap}
    </div>
  );
}

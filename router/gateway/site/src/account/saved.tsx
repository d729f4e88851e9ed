// Bookings and orders that were made without an account, and that their link has put into one.
import { useEffect } from "preact/hooks";
import { isRefusal, read, write } from "@/api/client";
import { pageGuestKey } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import { loginUrl, useSession } from "@/api/session";
import { isEmbedded } from "@/app/embedded";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { ActionButton, ErrorMessage, useAction } from "@/ui/action";
import { toast } from "@/ui/toast";

const WANTED = "save-booking"; // kept through the login
const asUser = { guestKey: "" };

async function listSaved(id: string | undefined) {
  try {
    return id ? (await read("/v1/principals/{id}/bookings", { id }, asUser)).bookings : [];
  } catch (error) {
    if (isRefusal(error, "UPGRADE_PENDING", "NO_SUCH_METHOD")) return [];
    throw error;
  }
}

/** Reads each with its key, the newest first. One that is deleted, or has gone to another address, is left out. */
export async function readSaved<Row>(
  user: string | undefined,
  orders: boolean,
  load: (id: string, guestKey?: string) => Promise<Row>,
) {
  const saved = (await listSaved(user)).filter(one => one.is_order === orders).reverse();
  const rows = saved.map(async ({ booking, token }) => {
    try {
      return [{ ...(await load(booking, token)), guestKey: token }];
    } catch (error) {
      if (isRefusal(error, "TOKEN_REVOKED", "NO_RESERVATION", "NO_ORDER")) return [];
      throw error;
    }
  });
  return (await Promise.all(rows)).flat();
}

/** For a page that was opened by its link. */
export function SaveToAccount({ booking, isOrder }: { booking: string; isOrder?: boolean }) {
  const { user } = useSession();
  const key = pageGuestKey();
  const saved = useQuery(() => listSaved(key && user), [key, user]).data?.some(one => one.booking === booking);
  const save = async (adds: boolean) => {
    const body = { booking, is_order: isOrder, key: adds ? key : undefined };
    await write("post", "/v1/principals/{id}/bookings", { id: user ?? "" }, body, asUser);
    if (adds) toast(t("You now find it under “My bookings”."));
  };
  const { error, run } = useAction();
  useEffect(() => {
    if (!user || storage.get(WANTED) !== booking) return;
    storage.set(WANTED, "");
    void run(() => save(true));
  }, [user]);
  if (!key || isEmbedded || saved === undefined) return null;
  if (!user)
    return (
      <a class="button" href={loginUrl()} onClick={() => storage.set(WANTED, booking)}>
        {t("Add to my account")}
      </a>
    );
  return (
    <>
      <ActionButton onClick={() => save(!saved)}>
        {saved ? t("Remove from my account") : t("Add to my account")}
      </ActionButton>
      <ErrorMessage error={error} />
    </>
  );
}

// Bookings and orders that were made without an account, and that their link has put into one.
import { Fragment, type ComponentChildren } from "preact";
import { useEffect, useLayoutEffect } from "preact/hooks";
import { isRefusal, read, write } from "@/api/client";
import { accountKeys, linkGuestKey, pageGuestKey } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import { loginUrl, useSession } from "@/api/session";
import { isEmbedded } from "@/app/embedded";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { ActionButton, ErrorMessage, useAction } from "@/ui/action";
import { Loading } from "@/ui/page";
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
      return [await load(booking, token)];
    } catch (error) {
      if (isRefusal(error, "TOKEN_REVOKED", "NO_RESERVATION", "NO_ORDER")) return [];
      throw error;
    }
  });
  return (await Promise.all(rows)).flat();
}

/** Around the pages of a booking or order. If it was added to the user's account, they call with its key. */
export function WithSavedKey({ id, children }: { id: string; children: ComponentChildren }) {
  const { user, reload } = useSession();
  const holder = linkGuestKey() ? undefined : user;
  const { data, loading } = useQuery(() => listSaved(holder), [holder]);
  const key = data?.find(one => one.booking === id)?.token;
  if (key) accountKeys.set(id, key);
  else if (loading) accountKeys.delete(id);
  useLayoutEffect(() => {
    // The user may have logged out in another tab, or while the browser kept this page for Back.
    const check = () => void (accountKeys.has(id) && reload().catch(() => accountKeys.delete(id)));
    const events = ["focus", "visibilitychange"];
    for (const name of events) addEventListener(name, check);
    return () => {
      for (const name of events) removeEventListener(name, check);
      accountKeys.delete(id);
    };
  }, [id]);
  return holder && loading ? <Loading /> : <Fragment key={holder}>{children}</Fragment>;
}

/** For a page that calls with a guest's key. */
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

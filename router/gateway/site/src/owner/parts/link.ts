// Webhooks and calendar exports stop when their maker loses the right to them.
import { isRefusal, read, readAll } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";

async function hasStopped(id: string): Promise<boolean> {
  try {
    await read("/v1/links/{id}", { id });
    return false;
  } catch (error) {
    if (isRefusal(error, "NO_LINK")) return true;
    throw error;
  }
}

/** Asks nothing about a link whose maker is unknown, because such a link cannot stop. */
export const useLinkStopped = (id: string, hasMaker: boolean) =>
  useQuery(async () => hasMaker && (await hasStopped(id)), [id, hasMaker]).data ?? false;

const portalCalendars = async (provider: string) =>
  (await readAll("/v1/calendars", { provider }, page => page.calendars)).filter(({ offer }) => offer);

/** Whether a portal can no longer read the bookings. It asks about the oldest link of each maker. */
export function usePortalStopped(): boolean {
  const { id: provider } = useProvider();
  async function load() {
    const oldest = new Map<string, string>();
    for (const { id, maker } of await portalCalendars(provider))
      if (maker && !oldest.has(maker.who)) oldest.set(maker.who, id);
    return (await Promise.all([...oldest.values()].map(hasStopped))).includes(true);
  }
  return useQuery(load, [provider], { refreshMs: 60_000 }).data ?? false;
}

/** A warning about what stops when this member is no owner any more. It is empty if they made nothing. */
export async function linkWarning(provider: string, member: string): Promise<string> {
  const hooks = await readAll("/v1/hooks", { provider }, page => page.hooks);
  const links = [...(await portalCalendars(provider)), ...hooks.map(({ url, maker }) => ({ name: url, maker }))];
  const theirs = links.filter(({ maker }) => maker?.who === member && maker.right === "member");
  const names = [...new Set(theirs.map(({ name }) => name))].join(", ");
  return names && t("These links stop until an owner renews them under Calendars or Webhooks: {names}.", { names });
}

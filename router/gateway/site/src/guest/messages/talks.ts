// Reads conversations for a list.
import { isRefusal, readAll } from "@/api/client";
import type { Provider, Schemas } from "@/api/types";
import { addDays, today } from "@/lib/dates";

/** With `desk`, the user reads it for that business. */
export type Talk = Schemas["Talk"] & { desk?: Provider };

export const RECENT_DAYS = 14;

export const readOwnTalks = async (): Promise<Talk[]> =>
  (await readAll("/v1/conversations", {}, page => page.conversations)).filter(talk => talk.latest || !talk.booking);

/** Those that are unread or recent, unless `older` is set. */
export async function readDeskTalks(desk: Provider, older = false): Promise<Talk[]> {
  const changed_since = older ? undefined : `${addDays(today(), -RECENT_DAYS)}T00:00:00Z`;
  const all = await readAll("/v1/conversations", { provider: desk.id, changed_since }, page => page.conversations);
  return all.filter(talk => talk.latest).map(talk => ({ ...talk, desk }));
}

/** The user's own, and those of each business whose messages they answer. */
export async function readAllTalks(): Promise<Talk[]> {
  const desks = await readAll("/v1/providers", { mine: true, partial: true }, page => page.providers ?? []);
  const ofDesk = (desk: Provider) =>
    readDeskTalks(desk).catch((error: unknown) => {
      if (isRefusal(error, "NOT_YOURS", "FACTOR_REQUIRED")) return [];
      throw error;
    });
  return (await Promise.all([readOwnTalks(), ...desks.map(ofDesk)])).flat();
}

// A guest without an account proves who they are with a key. It is in the fragment of their booking's address
// (/bookings/ID#key=KEY), which browsers send to no server.
import { storage } from "@/lib/storage";
import { logouts } from "./login-change";

/** Make one for each checkout, so that a shared link opens only that booking. */
export function newGuestKey(): string {
  const base64 = btoa(String.fromCharCode(...crypto.getRandomValues(new Uint8Array(32))));
  return `guest.${base64.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "")}`;
}

const pageId = () => /^(?:\/embed\/[^/]+)?\/(?:bookings|orders|receipts)\/([0-9a-f]{32})/.exec(location.pathname)?.[1];

/** By booking, the keys that the account has supplied. They must end with the login, so no address or storage gets them. */
export const accountKeys = new Map<string, string>();

/** A page cannot delete history entries, so each notes when it was opened, and gives up its key after a logout. */
function keyInAddress(): string | undefined {
  const key = /^#key=([\w.-]+)$/.exec(location.hash)?.[1];
  if (!key) return undefined;
  const noted = (history.state as { logouts?: number } | null)?.logouts;
  if (noted === undefined) history.replaceState({ logouts: logouts() }, "");
  if (noted === undefined || noted === logouts()) return key;
  history.replaceState(null, "", location.pathname + location.search);
  return undefined;
}

/**
 * The key for the booking or order in the page's address. The tab remembers it, so that it also applies to the pages
 * below that address, and after the return from a payment page.
 */
export function linkGuestKey(): string | undefined {
  const id = pageId();
  if (!id) return undefined;
  const given = keyInAddress();
  const name = `key:${logouts()}:${id}`;
  if (given) storage.set(name, given);
  return given ?? storage.get(name);
}

export const pageGuestKey = () => linkGuestKey() ?? accountKeys.get(pageId() ?? "");

/** `path` with the key of the page's link, so that it also works in another tab. */
export function withGuestKey(path: string, key = linkGuestKey()): string {
  return key ? `${path}#key=${key}` : path;
}

/** The key in a mail's link opens one booking and nothing else. */
export const isMailLink = () => pageGuestKey()?.startsWith("guest.") === false;

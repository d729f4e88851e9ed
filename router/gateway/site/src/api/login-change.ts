// What the tabs of a browser tell each other about the login that they share.
import { preferences } from "@/lib/storage";

const RENEWAL_MS_MAX = 60_000; // in case the tab is closed half way

/** Runs a change that ends every session and then logs in again. No tab may end the new session meanwhile. */
export async function renewLogin(change: () => Promise<unknown>) {
  preferences.set("renewed", String(Date.now() + RENEWAL_MS_MAX));
  await change().finally(() => preferences.set("renewed", String(Date.now())));
}

/** Whether a request that was sent then had the present login. */
export const hadPresentLogin = (sentAt: number) => sentAt >= Number(preferences.get("renewed") ?? 0);

/** The number of logouts in this browser. What was opened before the last one belongs to somebody else. */
export const logouts = () => Number(preferences.get("logouts") ?? 0);

export const countLogout = () => preferences.set("logouts", String(logouts() + 1));

// Browser storage that does not throw: a framed page may be denied it, and it may be full.
import { useState } from "preact/hooks";

function guarded(area: () => Storage) {
  const fallback = new Map<string, string>();
  return {
    get(name: string): string | undefined {
      try {
        return fallback.get(name) ?? area().getItem(name) ?? undefined;
      } catch {
        return undefined;
      }
    },
    set(name: string, value: string) {
      try {
        area().setItem(name, value);
      } catch {
        fallback.set(name, value);
      }
    },
    names(): string[] {
      try {
        return Object.keys(area());
      } catch {
        return [];
      }
    },
    clear() {
      fallback.clear();
      try {
        area().clear();
      } catch {
        // Nothing was stored there.
      }
    },
  };
}

/** Lasts as long as the tab, and is cleared at logout. */
export const storage = guarded(() => sessionStorage);
export const preferences = guarded(() => localStorage);

const VISITOR_IDLE_MS = 600_000;

function visitorValues(): Partial<Record<string, string>> {
  const { at = 0, values = {} } = JSON.parse(storage.get("visitor") ?? "{}") as { at?: number; values?: object };
  return Date.now() - at < VISITOR_IDLE_MS ? values : {};
}

/**
 * What a guest types about themselves. The device may be shared, so it ends when they book, leave the business's
 * pages other than to log in, open the site anew, or type nothing for ten minutes.
 */
export const visitor = {
  get: (name: string) => visitorValues()[name],
  set: (name: string, value: string) =>
    storage.set("visitor", JSON.stringify({ at: Date.now(), values: { ...visitorValues(), [name]: value } })),
};

export const forgetVisitor = () => storage.set("visitor", "{}");

const isLoginPage = () => /^\/(login|register|reset)(\/|$)/.test(location.pathname);

/** For a guest who leaves a business's pages. What they typed waits for them if they only go to log in. */
export function pauseVisit() {
  const back = isLoginPage() && new URLSearchParams(location.search).get("back")?.split("?")[0];
  if (back) visitor.set("back", back);
  else forgetVisitor();
}

/** For each new page. A paused visit goes on only on the page where it was paused. */
export function resumeVisit() {
  const back = visitor.get("back");
  if (!back || isLoginPage()) return;
  if (back === location.pathname) visitor.set("back", "");
  else forgetVisitor();
}

const [pageLoad] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
if (pageLoad?.type !== "reload" && location.pathname !== "/login/return") forgetVisitor();

/** State that survives reload, login and Back, such as a basket. `name` must not change while it is mounted. */
export function useStored<T>(name: string, initial: T, area: typeof visitor = storage): [T, (value: T) => void] {
  const [value, setValue] = useState(() => {
    const stored = area.get(name);
    return stored === undefined ? initial : (JSON.parse(stored) as T);
  });
  const store = (next: T) => {
    area.set(name, JSON.stringify(next ?? null));
    setValue(next);
  };
  return [value, store];
}

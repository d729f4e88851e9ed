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

/** State that survives reload, login and Back, such as a basket. `name` must not change while it is mounted. */
export function useStored<T>(name: string, initial: T): [T, (value: T) => void] {
  const [value, setValue] = useState(() => {
    const stored = storage.get(name);
    return stored === undefined ? initial : (JSON.parse(stored) as T);
  });
  const store = (next: T) => {
    storage.set(name, JSON.stringify(next ?? null));
    setValue(next);
  };
  return [value, store];
}

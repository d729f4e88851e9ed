import { useRef } from "preact/hooks";
import { t } from "@/lib/i18n";
import { InputError } from "@/ui/refusals";

/** Returns a check that stops a form once if somebody else has changed one of the edited values since it was opened. */
export function useEditGuard<Values extends Record<string, string>>(present: Values) {
  const seen = useRef(present);
  return (edited: (keyof Values)[]) => {
    const changed = edited.filter(name => present[name] !== seen.current[name]);
    for (const name of changed) seen.current = { ...seen.current, [name]: present[name] };
    if (changed.length === 0) return;
    const values = changed.map(name => present[name]).join("; ");
    throw new InputError(t("Somebody else has just changed this to “{values}”. Save again to replace it.", { values }));
  };
}

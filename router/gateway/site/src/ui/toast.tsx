// Short notices about what has just happened.
import { useEffect, useRef, useState } from "preact/hooks";
import { t } from "@/lib/i18n";
import { explain } from "./refusals";

interface Toast {
  text: string;
  /** It stays until it is dismissed or replaced. */
  danger?: boolean;
  undo?: () => Promise<unknown>;
}

let show: (toast: Toast | undefined) => void = () => {};

export const toast = (text: string, options: Omit<Toast, "text"> = {}) => show({ text, ...options });

export function ToastHost() {
  const [current, setCurrent] = useState<Toast | undefined>(undefined);
  const element = useRef<HTMLDivElement>(null);
  show = setCurrent;
  useEffect(() => {
    if (!current) return;
    element.current?.showPopover(); // above any open dialog
    const timer = current.danger ? undefined : setTimeout(() => setCurrent(undefined), current.undo ? 15_000 : 6000);
    return () => clearTimeout(timer);
  }, [current]);
  const undo = () => {
    setCurrent(undefined);
    current?.undo?.().catch((error: unknown) => toast(explain(error), { danger: true }));
  };
  return (
    <div role="status">
      {current && (
        <div ref={element} popover="manual" class={current.danger ? "toast danger" : "toast"}>
          <span>{current.text}</span>
          {current.undo && <button onClick={undo}>{t("Undo")}</button>}
          <button aria-label={t("Dismiss")} onClick={() => setCurrent(undefined)}>
            ×
          </button>
        </div>
      )}
    </div>
  );
}

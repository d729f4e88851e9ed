// Short notices about what has just happened.
import { useEffect, useRef, useState } from "preact/hooks";
import { sentences, t } from "@/lib/i18n";
import { asSentence, explain } from "./refusals";

interface Toast {
  text: string;
  /** It stays until it is dismissed or replaced. */
  danger?: boolean;
  undo?: () => Promise<unknown>;
}

let show: (toast: Toast | undefined) => void = () => {};

export const toast = (text: string, options: Omit<Toast, "text"> = {}) => show({ text, ...options });

/** Says what was done, if anything needs saying. If the server's reply has a `warning`, `risk` stays in sight too. */
export function toastReply(
  { warning }: { warning?: string },
  risk: string,
  done = "",
  options: Pick<Toast, "undo"> = {},
) {
  const text = warning ? sentences(done && asSentence(done), risk) : done;
  if (text) toast(text, { ...options, danger: warning !== undefined });
}

export const toastCheckIn = (reply: { warning?: string }, done?: string, options?: Pick<Toast, "undo">) =>
  toastReply(reply, t("Earlier guests have not checked out. See that they have left."), done, options);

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

import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { t } from "@/lib/i18n";

interface Props {
  title: string;
  onClose: () => void;
  wide?: boolean;
  children: ComponentChildren;
}

/** A modal dialog, open for as long as it is rendered. Its first field gets the focus. */
export function Dialog({ title, onClose, wide, children }: Props) {
  const element = useRef<HTMLDialogElement>(null);
  const heading = useId();
  useLayoutEffect(() => {
    const dialog = element.current;
    dialog?.showModal();
    dialog?.querySelector<HTMLElement>("[autofocus], input, select, textarea")?.focus();
    return () => dialog?.close(); // returns the focus
  }, []);
  const cancel = (event: Event) => {
    if (event.target !== element.current) return; // a file field's cancel event bubbles
    event.preventDefault();
    onClose();
  };
  return (
    <dialog ref={element} class={wide ? "wide" : undefined} aria-labelledby={heading} onCancel={cancel}>
      <div class="row between">
        <h2 id={heading}>{title}</h2>
        <button type="button" class="quiet" aria-label={t("Close")} onClick={onClose}>
          ×
        </button>
      </div>
      {children}
    </dialog>
  );
}

interface Question {
  title: string;
  text?: ComponentChildren;
  /** Names what will happen: "Refund £20.00". */
  button: string;
  danger?: boolean;
}

type Asked = Question & { answer: (agreed: boolean) => void };
let show: (asked: Asked) => void = () => {};

/** Asks before something that moves money or cannot be undone. */
export const confirm = (question: Question) => new Promise<boolean>(answer => show({ ...question, answer }));

export function ConfirmHost() {
  const [asked, setAsked] = useState<Asked | undefined>(undefined);
  show = setAsked;
  if (!asked) return null;
  const answer = (agreed: boolean) => {
    setAsked(undefined);
    asked.answer(agreed);
  };
  return (
    <Dialog title={asked.title} onClose={() => answer(false)}>
      {asked.text && <div>{asked.text}</div>}
      <div class="row">
        <button class={asked.danger ? "danger" : "primary"} onClick={event => event.detail < 2 && answer(true)}>
          {asked.button}
        </button>
        <button onClick={() => answer(false)}>{t("Go back")}</button>
      </div>
    </Dialog>
  );
}

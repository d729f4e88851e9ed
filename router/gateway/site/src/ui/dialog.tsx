import type { ComponentChildren } from "preact";
import { useContext, useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { t } from "@/lib/i18n";
import { EditsContext } from "./edits";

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
  const edits = useContext(EditsContext);
  const close = async () => {
    if (!edits || !element.current || (await edits.mayDiscard(element.current))) onClose();
    else if (!element.current.open) element.current.showModal(); // a repeated Escape cannot be prevented
  };
  const cancel = (event: Event) => {
    if (event.target !== element.current) return; // a file field's cancel event bubbles
    event.preventDefault();
    void close();
  };
  return (
    <dialog ref={element} class={wide ? "wide" : undefined} aria-labelledby={heading} onCancel={cancel}>
      <div class="row between">
        <h2 id={heading}>{title}</h2>
        <button type="button" class="quiet" aria-label={t("Close")} onClick={() => void close()}>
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
  /** The other button, if "Go back" could be misread. */
  cancel?: string;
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
        <button onClick={() => answer(false)}>{asked.cancel ?? t("Go back")}</button>
      </div>
    </Dialog>
  );
}

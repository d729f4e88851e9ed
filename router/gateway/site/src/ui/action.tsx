// Buttons and forms that run a request: once at a time, with its refusal shown next to them.
import type { ComponentChildren } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { EditsContext, useTracking } from "./edits";
import { explain } from "./refusals";
import { toast } from "./toast";

export function useAction() {
  const running = useRef(false);
  const [state, setState] = useState<{ busy: boolean; error?: unknown }>({ busy: false });
  async function run(work: () => unknown) {
    if (running.current) return;
    running.current = true;
    setState({ busy: true });
    try {
      await work();
      setState({ busy: false });
    } catch (error) {
      setState({ busy: false, error });
    }
    running.current = false;
  }
  const clearError = () => setState(before => (before.error === undefined ? before : { busy: false }));
  return { ...state, run, clearError };
}

export function ErrorMessage({ error }: { error: unknown }) {
  if (error === undefined) return null;
  return (
    <p class="notice danger" role="alert">
      {explain(error)}
    </p>
  );
}

interface ButtonProps {
  onClick: () => unknown;
  /** Any of primary, danger, quiet, small and wide. */
  class?: string;
  /** The accessible name, if the visible text is not enough: "Check in Ann Daly". */
  label?: string;
  disabled?: boolean;
  children: ComponentChildren;
}

/** Runs a request, and shows a refusal as a toast. The second click of a double click never counts. */
export function ActionButton({ onClick, label, disabled, children, ...rest }: ButtonProps) {
  const { busy, run } = useAction();
  const work = async () => {
    try {
      await onClick();
    } catch (error) {
      toast(explain(error), { danger: true }); // the refresh after a refusal may remove this button
    }
  };
  return (
    <button
      type="button"
      class={rest.class}
      aria-label={label}
      aria-busy={busy}
      disabled={disabled}
      onClick={event => event.detail < 2 && void run(work)}
    >
      {children}
    </button>
  );
}

interface FormProps {
  /** It returns false if the user decided against it. */
  onSubmit: () => unknown;
  /** The text of the submit button. Without one, the page's Save submits the form. */
  submit: string | undefined;
  danger?: boolean;
  disabled?: boolean;
  /** Further buttons, after the submit button. */
  buttons?: ComponentChildren;
  /** A refusal is hidden once this changes. It is compared as JSON. */
  subject?: unknown;
  class?: string;
  children?: ComponentChildren;
}

/** To refuse the input yourself, throw an InputError in onSubmit. */
export function Form({ onSubmit, submit, danger, disabled, buttons, subject, children, ...rest }: FormProps) {
  const { busy, error, run, clearError } = useAction();
  useEffect(clearError, [JSON.stringify(subject)]);
  const actions = useRef<HTMLDivElement>(null);
  useEffect(() => {
    if (error !== undefined) actions.current?.scrollIntoView({ block: "nearest" });
  }, [error]);
  const edits = useContext(EditsContext);
  const form = useRef<HTMLFormElement>(null);
  const send = useTracking(form, !submit, async () => {
    let isDone = false;
    if (!disabled) await run(async () => (isDone = (await onSubmit()) !== false));
    return isDone;
  });
  const handle = (event: Event) => {
    event.preventDefault();
    event.stopPropagation();
    if (!submit) edits?.events.dispatchEvent(new Event("save"));
    else if (!busy) void send();
  };
  return (
    <form
      ref={form}
      class={`stack ${rest.class ?? ""}`}
      onSubmit={handle}
      onInput={event => edits && event instanceof InputEvent && clearError()}
    >
      {children}
      <ErrorMessage error={error} />
      <div class="row" ref={actions} hidden={!submit}>
        <button
          class={danger ? "danger" : "primary"}
          aria-busy={busy}
          disabled={disabled}
          onClick={event => event.detail > 1 && event.preventDefault()}
        >
          {submit}
        </button>
        {buttons}
      </div>
    </form>
  );
}

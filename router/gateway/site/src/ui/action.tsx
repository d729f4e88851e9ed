// Buttons and forms that run a request: once at a time, with its refusal shown next to them.
import type { ComponentChildren } from "preact";
import { useEffect, useRef, useState } from "preact/hooks";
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
  onSubmit: () => unknown;
  /** The text of the submit button. */
  submit: string;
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
  const handle = (event: Event) => {
    event.preventDefault();
    event.stopPropagation();
    if (!disabled) void run(onSubmit);
  };
  return (
    <form class={`stack ${rest.class ?? ""}`} onSubmit={handle}>
      {children}
      <ErrorMessage error={error} />
      <div class="row" ref={actions}>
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

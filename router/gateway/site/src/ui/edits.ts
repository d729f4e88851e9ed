// Which forms of a page hold input that is not saved. Every <Form> inside an EditsContext takes part.
import { createContext, type RefObject } from "preact";
import { useContext, useLayoutEffect, useRef } from "preact/hooks";

export interface TrackedForm {
  element: HTMLFormElement;
  /** It has no button of its own. */
  needsSave: boolean;
  isEdited: () => boolean;
  /** Takes its present input as saved. */
  forget: () => void;
  /** False if it was refused. The form then shows why. */
  submit: () => Promise<boolean>;
}

export interface Edits {
  forms: Set<TrackedForm>;
  /** Dispatches "change" when a form may have changed, and "save" for Enter in a form without a button. */
  events: EventTarget;
  /** Asks the user, if a form in this part of the page is edited. */
  mayDiscard: (within?: Element) => Promise<boolean>;
}

export const EditsContext = createContext<Edits | undefined>(undefined);

/** It reads the controls and not a draft, so that half a time or an unreadable amount counts too. */
const inputOf = (form: HTMLFormElement) =>
  JSON.stringify(
    Array.from(
      form.querySelectorAll<HTMLInputElement>("input:not([type=search]), select, textarea, [aria-pressed]"),
      control => [control.value, control.checked, control.getAttribute("aria-pressed")],
    ),
  );

/** Returns `submit`, wrapped so that its success counts as saving. */
export function useTracking(
  form: RefObject<HTMLFormElement | null>,
  needsSave: boolean,
  submit: TrackedForm["submit"],
) {
  const edits = useContext(EditsContext);
  const state = useRef({ saved: "", isTouched: false, submit }).current;
  state.submit = submit;
  // Until the user touches the form, whatever it loads or resets is no edit.
  const update = () => {
    if (!edits || !form.current) return;
    if (!state.isTouched) state.saved = inputOf(form.current);
    edits.events.dispatchEvent(new Event("change"));
  };
  const forget = () => {
    state.isTouched = false;
    update();
  };
  const save = async () => {
    const { saved } = state;
    forget(); // a form may lead to another page as it succeeds
    const isSaved = await state.submit();
    if (!isSaved) Object.assign(state, { saved, isTouched: true });
    update();
    return isSaved;
  };
  useLayoutEffect(update);
  useLayoutEffect(() => {
    const element = form.current;
    if (!edits || !element) return;
    const touch = ({ type, target }: Event) => {
      if (type === "click" && !(target as Element).closest("button[type=button]")) return;
      state.isTouched = true;
      update();
    };
    for (const type of ["input", "click"]) element.addEventListener(type, touch, true);
    const observer = new MutationObserver(update);
    observer.observe(element, { childList: true, subtree: true });
    const isEdited = () => state.isTouched && inputOf(element) !== state.saved;
    const tracked = { element, needsSave, isEdited, forget, submit: save };
    edits.forms.add(tracked);
    return () => {
      observer.disconnect();
      edits.forms.delete(tracked);
      edits.events.dispatchEvent(new Event("change"));
    };
  }, [edits]);
  return save;
}

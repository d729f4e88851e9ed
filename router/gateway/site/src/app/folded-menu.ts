import { useEffect, useRef, useState } from "preact/hooks";

/** The properties of a button behind which links fold away. A choice, Escape or a tap elsewhere closes them. */
export function useFoldedMenu() {
  const [open, setOpen] = useState(false);
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (!open) return;
    const onClick = ({ target }: MouseEvent) => {
      if (!button.current?.contains(target as Node) && !(target instanceof HTMLInputElement)) setOpen(false);
    };
    const onKey = ({ key }: KeyboardEvent) => {
      if (key !== "Escape") return;
      setOpen(false);
      button.current?.focus();
    };
    addEventListener("click", onClick);
    addEventListener("keydown", onKey);
    return () => {
      removeEventListener("click", onClick);
      removeEventListener("keydown", onKey);
    };
  }, [open]);
  return { ref: button, "aria-expanded": open, onClick: () => setOpen(!open) };
}

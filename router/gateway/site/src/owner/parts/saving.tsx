// One Save for all forms of a page, and a question before their input is lost.
import "./parts.css";
import type { ComponentChildren } from "preact";
import { useContext, useLayoutEffect, useState } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import { t } from "@/lib/i18n";
import { setLeaveGuard } from "@/lib/leave";
import { useAction } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { EditsContext, type Edits, type TrackedForm } from "@/ui/edits";

/** In the order of the page. */
export const editedForms = ({ forms }: Edits) =>
  [...document.forms].flatMap(element => [...forms].filter(form => form.element === element && form.isEdited()));

function newEdits(): Edits {
  const edits: Edits = {
    forms: new Set(),
    events: new EventTarget(),
    async mayDiscard(within = document.body) {
      const edited = editedForms(edits).filter(({ element }) => within.contains(element));
      const question = { title: t("Your changes are not saved"), button: t("Discard changes"), danger: true };
      if (edited.length > 0 && !(await confirm({ ...question, cancel: t("Keep editing") }))) return false;
      edited.forEach(form => form.forget());
      return true;
    },
  };
  return edits;
}

/** Another query string keeps the forms, as with tabs, unless `queryLeaves` is set. */
export function GuardedEdits({ queryLeaves, children }: { queryLeaves?: boolean; children: ComponentChildren }) {
  const [edits] = useState(newEdits);
  const { url } = useLocation();
  useLayoutEffect(() => {
    const here = new URL(url, location.origin);
    const stays = (to?: URL) => to?.pathname === here.pathname && (!queryLeaves || to.search === here.search);
    return setLeaveGuard({ url, loses: to => !stays(to) && editedForms(edits).length > 0, ask: edits.mayDiscard });
  }, [url]);
  return <EditsContext.Provider value={edits}>{children}</EditsContext.Provider>;
}

/** Enter in a form without a button calls `onSave`. */
export function useEdits(onSave: () => unknown): Edits {
  const edits = useContext(EditsContext);
  if (!edits) throw new Error("this page is not inside <GuardedEdits>");
  useLayoutEffect(() => {
    edits.events.addEventListener("save", onSave);
    return () => edits.events.removeEventListener("save", onSave);
  });
  return edits;
}

/** Tabs and <Advanced> open for the event "reveal". */
async function reveal({ element }: TrackedForm) {
  element.dispatchEvent(new Event("reveal", { bubbles: true }));
  await new Promise(requestAnimationFrame);
  if (element.reportValidity()) element.querySelector("[role=alert]")?.scrollIntoView({ block: "center" });
}

/** Saves nothing while a field is invalid. A form that the server refuses stays edited, and is brought into view. */
export async function saveAll(edits: Edits): Promise<boolean> {
  const edited = editedForms(edits);
  let failed = edited.find(({ element }) => !element.checkValidity());
  if (!failed) for (const form of edited) if (!(await form.submit())) failed ??= form;
  if (failed) await reveal(failed);
  return !failed;
}

export function SaveBar() {
  const { busy, run } = useAction();
  const [isSaved, setSaved] = useState(false);
  const [, setChanges] = useState(0);
  const save = () => void run(async () => setSaved(await saveAll(edits)));
  const edits = useEdits(save);
  useLayoutEffect(() => {
    const update = () => setChanges(count => count + 1);
    edits.events.addEventListener("change", update);
    update();
  }, [edits]);
  if (![...edits.forms].some(form => form.needsSave)) return null;
  const isEdited = editedForms(edits).some(({ element }) => !element.closest("dialog"));
  return (
    <div class="save-bar row no-print">
      <button type="button" class="primary" aria-busy={busy} onClick={save}>
        {t("Save")}
      </button>
      <span aria-live="polite">
        {busy ? null : isEdited ? (
          <span class="badge warning">{t("Unsaved changes")}</span>
        ) : (
          isSaved && <span class="badge success">{t("All changes are saved.")}</span>
        )}
      </span>
    </div>
  );
}

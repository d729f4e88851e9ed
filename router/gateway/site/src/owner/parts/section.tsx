// The blocks that settings pages are made of.
import "./parts.css";
import type { ComponentChildren } from "preact";
import { useContext, useId, useLayoutEffect, useRef } from "preact/hooks";
import { t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { EditsContext } from "@/ui/edits";
import { Field } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { type Noun } from "./nouns";

interface Props {
  title: string;
  /** One or two sentences that say what the section is for. */
  help?: ComponentChildren;
  action?: ComponentChildren;
  children?: ComponentChildren;
}

export function Section({ title, help, action, children }: Props) {
  const heading = useId();
  return (
    <section class="card stack owner-section" aria-labelledby={heading}>
      <div class="row between">
        <div class="stack tight grow">
          <h2 id={heading}>{title}</h2>
          {help && <p class="muted">{help}</p>}
        </div>
        {action}
      </div>
      {children}
    </section>
  );
}

/** What few owners need. `about` says what is inside. It opens by itself to show a fault. */
export function Advanced({ about, open, children }: { about?: string; open?: boolean; children: ComponentChildren }) {
  const element = useRef<HTMLDetailsElement>(null);
  useLayoutEffect(() => {
    const show = () => element.current?.setAttribute("open", "");
    if (open) show();
    for (const type of ["invalid", "reveal"]) element.current?.addEventListener(type, show, true);
  }, []);
  return (
    <details ref={element} class="owner-advanced">
      <summary>
        {t("Advanced")} {about && <small>({about})</small>}
      </summary>
      <div class="stack">{children}</div>
    </details>
  );
}

/**
 * On a settings page, the page's Save calls `onSave` if the section is edited. Elsewhere it has a Save of its own.
 * `onSave` returns false if the user decided against saving. A new `subject` clears the error message.
 */
export function FormSection({
  onSave,
  subject,
  children,
  ...heading
}: Props & { onSave: () => unknown; subject?: string }) {
  const isShared = useContext(EditsContext) !== undefined;
  const save = async () => {
    if ((await onSave()) !== false) toast(t("{title}: saved.", { title: heading.title }));
  };
  return (
    <Section {...heading}>
      <Form onSubmit={isShared ? onSave : save} submit={isShared ? undefined : t("Save")} subject={subject}>
        {children}
      </Form>
    </Section>
  );
}

/** A text to copy, such as a link or a secret. */
export function CopyField({
  label,
  value,
  hint,
  rows = 1,
}: {
  label: string;
  value: string;
  hint?: string;
  rows?: number;
}) {
  const copy = async (id: string) => {
    const field = document.getElementById(id);
    if (field instanceof HTMLTextAreaElement) field.select();
    if (!isSecureContext) return toast(t("The text is selected. Copy it with Ctrl+C."));
    await navigator.clipboard.writeText(value);
    toast(t("Copied."));
  };
  return (
    <Field label={label} hint={hint}>
      {control => (
        <span class="owner-copy">
          <textarea {...control} readOnly rows={rows} value={value} />
          <ActionButton onClick={() => copy(control.id)}>{t("Copy")}</ActionButton>
        </span>
      )}
    </Field>
  );
}

interface RowsProps<Row> {
  /** What one row is called. */
  noun: Noun;
  rows: Row[];
  onChange: (rows: Row[]) => void;
  blank: Row;
  max: number;
  children: (row: Row, change: (changes: Partial<Row>) => void, index: number) => ComponentChildren;
}

/** A list inside a form, to which rows can be added. */
export function Rows<Row>({ noun, rows, onChange, blank, max, children }: RowsProps<Row>) {
  const change = (index: number) => (changes: Partial<Row>) =>
    onChange(rows.map((row, at) => (at === index ? { ...row, ...changes } : row)));
  return (
    <>
      {rows.map((row, index) => (
        // Fields keep typed text, so they start afresh when a removal shifts the rows.
        <div key={`${rows.length} ${index}`} class="owner-row" role="group" aria-label={`${noun.noun} ${index + 1}`}>
          {children(row, change(index), index)}
          <button type="button" class="quiet" onClick={() => onChange(rows.filter((_, at) => at !== index))}>
            {t("Remove")}
          </button>
        </div>
      ))}
      {rows.length < max && (
        <div>
          <button type="button" class="small" onClick={() => onChange([...rows, blank])}>
            {t("Add {noun}", noun)}
          </button>
        </div>
      )}
    </>
  );
}

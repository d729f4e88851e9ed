// Labelled form fields. Each takes `value` and `onChange`.
import type { ComponentChildren } from "preact";
import { useId, useLayoutEffect, useRef, useState } from "preact/hooks";
import { t } from "@/lib/i18n";
import { localAmountText, money, parseAmount } from "@/lib/money";

interface Common {
  label: string;
  hint?: string;
  /** Keep the label for screen readers only, as in a table cell. */
  hideLabel?: boolean;
  required?: boolean;
  disabled?: boolean;
  autofocus?: boolean;
}

interface Value<T> extends Common {
  value: T | undefined;
  onChange: (value: T) => void;
}

interface Control {
  id: string;
  "aria-describedby"?: string;
  required?: boolean;
  disabled?: boolean;
  autofocus?: boolean;
}

/** The frame of a field. Use it directly for a control that has no component here. */
export function Field(props: Common & { children: (control: Control) => ComponentChildren }) {
  const { label, hint, hideLabel, required, disabled, autofocus } = props;
  const id = useId();
  return (
    <div class="field">
      <label for={id} class={hideLabel ? "visually-hidden" : undefined}>
        {label}
      </label>
      {props.children({ id, "aria-describedby": hint ? `${id}-hint` : undefined, required, disabled, autofocus })}
      {hint && <small id={`${id}-hint`}>{hint}</small>}
    </div>
  );
}

interface TextProps extends Value<string> {
  type?: "text" | "email" | "tel" | "url" | "password" | "search" | "date" | "time";
  /** More than one makes it a text area. */
  rows?: number;
  autocomplete?: string;
  placeholder?: string;
  minLength?: number;
  maxLength?: number;
  min?: string;
  max?: string;
}

export function TextField(props: TextProps) {
  const { value = "", type = "text", rows, autocomplete, placeholder, minLength, maxLength, min, max } = props;
  const shared = { value, autocomplete, placeholder, minLength, maxLength };
  const onInput = (event: { currentTarget: { value: string } }) => props.onChange(event.currentTarget.value);
  return (
    <Field {...props}>
      {control =>
        rows ? (
          <textarea {...control} {...shared} rows={rows} onInput={onInput} />
        ) : (
          <input {...control} {...shared} type={type as "text"} min={min} max={max} onInput={onInput} />
        )
      }
    </Field>
  );
}

/** Keeps what was typed for as long as it means `value`, so that "1." and an emptied field are not rewritten. */
function useTyped(
  value: number | undefined,
  parse: (text: string) => number | undefined,
  show: (value: number) => string,
) {
  const [typed, setTyped] = useState<{ text: string; before: number | undefined } | undefined>(undefined);
  const kept = typed && (parse(typed.text) === value || (parse(typed.text) === undefined && typed.before === value));
  const text = kept ? typed.text : value === undefined ? "" : show(value);
  return [text, (next: string) => setTyped({ text: next, before: value })] as const;
}

/** An empty field is undefined. `unit` is shown beside the number. */
export function NumberField(
  props: Value<number | undefined> & { min?: number; max?: number; step?: number | "any"; unit?: ComponentChildren },
) {
  const { min = 0, max, step } = props;
  const parse = (text: string) => (text === "" ? undefined : Number(text));
  const [text, setText] = useTyped(props.value, parse, String);
  const change = (next: string) => {
    setText(next);
    props.onChange(parse(next));
  };
  const input = (control: Control) => (
    <input
      {...control}
      type="number"
      {...{ min, max, step }}
      value={text}
      onInput={event => change(event.currentTarget.value)}
    />
  );
  return (
    <Field {...props}>
      {control =>
        props.unit ? (
          <span class="with-unit">
            {input(control)}
            {props.unit}
          </span>
        ) : (
          input(control)
        )
      }
    </Field>
  );
}

/** In minor units. It shows how it understood a number with separators, and blocks the form if it did not. */
export function MoneyField(props: Value<number | undefined> & { currency: string; negative?: boolean }) {
  const { currency, negative, value } = props;
  const parse = (text: string) => {
    const sign = negative && text.trim().startsWith("-") ? -1 : 1;
    const minor = parseAmount(sign < 0 ? text.trim().slice(1) : text, currency);
    return minor === undefined ? undefined : sign * minor;
  };
  const [text, setText] = useTyped(value, parse, minor => localAmountText(minor, currency));
  const input = useRef<HTMLInputElement>(null);
  const example = localAmountText(1250 * 100, currency);
  const fault =
    text.trim() !== "" && parse(text) === undefined ? t("Write the amount like {example}.", { example }) : "";
  useLayoutEffect(() => input.current?.setCustomValidity(fault), [fault]);
  const understood = value !== undefined && /[.,'\s]\d{3}/.test(text) ? `= ${money(value, currency)}` : undefined;
  const change = (next: string) => {
    setText(next);
    props.onChange(parse(next));
  };
  return (
    <Field {...props} hint={understood ?? props.hint}>
      {control => (
        <span class="with-unit">
          <input
            {...control}
            ref={input}
            inputMode={negative ? "text" : "decimal"}
            autocomplete="off"
            value={text}
            onInput={event => change(event.currentTarget.value)}
          />
          <span>{currency}</span>
        </span>
      )}
    </Field>
  );
}

/** `options` are pairs of a value and its text. */
export function SelectField<T extends string | number>(
  props: Value<T> & { options: readonly (readonly [T, string])[] },
) {
  const change = (index: number) => {
    const option = props.options[index];
    if (option) props.onChange(option[0]);
  };
  return (
    <Field {...props}>
      {control => (
        <select
          {...control}
          value={String(props.value ?? "")}
          onChange={event => change(event.currentTarget.selectedIndex)}
        >
          {props.options.map(([value, text]) => (
            <option key={value} value={String(value)}>
              {text}
            </option>
          ))}
        </select>
      )}
    </Field>
  );
}

export function Checkbox({ label, hint, value = false, onChange, required, disabled }: Value<boolean>) {
  return (
    <label class="check">
      <input
        type="checkbox"
        checked={value}
        {...{ required, disabled }}
        onChange={event => onChange(event.currentTarget.checked)}
      />
      <span>
        {label}
        {hint && <small>{hint}</small>}
      </span>
    </label>
  );
}

export function RadioGroup<T extends string | number>(
  props: Value<T> & { options: readonly (readonly [T, ComponentChildren])[] },
) {
  const name = useId();
  return (
    <fieldset disabled={props.disabled}>
      <legend class={props.hideLabel ? "visually-hidden" : undefined}>{props.label}</legend>
      {props.options.map(([value, text]) => (
        <label class="check" key={value}>
          <input
            type="radio"
            name={name}
            required={props.required}
            checked={value === props.value}
            onChange={() => props.onChange(value)}
          />
          <span>{text}</span>
        </label>
      ))}
      {props.hint && <small>{props.hint}</small>}
    </fieldset>
  );
}

/** The state of a form: <TextField label="Name" {...bind("name")} />. */
export function useDraft<T extends object>(initial: T) {
  const [draft, setDraft] = useState(initial);
  const change = (changes: Partial<T>) => setDraft(before => ({ ...before, ...changes }));
  const bind = <K extends keyof T>(name: K) => ({
    value: draft[name],
    onChange: (value: T[K]) => setDraft(before => ({ ...before, [name]: value })),
  });
  return { draft, change, bind };
}

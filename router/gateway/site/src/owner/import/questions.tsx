// What the file leaves open, and the columns and statuses with what each was taken for.
import { useState } from "preact/hooks";
import { t } from "@/lib/i18n";
import { SelectField, TextField } from "@/ui/fields";
import { Table } from "@/ui/page";
import { capitalised } from "../parts/nouns";
import { type Answers, noAnswers, type Report, withChoice, withMeaning } from "./request";

interface Props {
  report: Report;
  answers: Answers;
  onChange: (answers: Answers) => void;
}

function OtherCurrency({ onChoose }: { onChoose: (code: string) => void }) {
  const [code, setCode] = useState("");
  const change = (typed: string) => {
    setCode(typed);
    if (/^[a-z]{3}$/i.test(typed)) onChoose(typed.toUpperCase());
  };
  return (
    <TextField
      label={t("Another currency")}
      hint={t("Three letters, such as SEK")}
      maxLength={3}
      value={code}
      onChange={change}
    />
  );
}

export function Questions({ report, answers, onChange }: Props) {
  return (
    <>
      {report.questions.map(({ text, choices }) => (
        <div class="card stack import-question" role="group" aria-label={text} key={text}>
          <h2>{text}</h2>
          <div class="row">
            {choices.map(({ label, option, value }) => (
              <button type="button" key={value} onClick={() => onChange(withChoice(answers, option, value))}>
                {option === "column" && text.startsWith("Which") ? label : capitalised(label)}
              </button>
            ))}
          </div>
          {choices[0]?.option === "currency" && (
            <OtherCurrency onChoose={currency => onChange({ ...answers, currency })} />
          )}
        </div>
      ))}
    </>
  );
}

export function Columns({ report, answers, onChange }: Props) {
  const meanings = report.meanings.map(({ name, label }) => [name, capitalised(label)] as const);
  return (
    <section class="card stack import-columns">
      <h2>{t("Columns")}</h2>
      <Table label={t("Columns of the file")}>
        <thead>
          <tr>
            <th>{t("In the file")}</th>
            <th>{t("Taken for")}</th>
          </tr>
        </thead>
        <tbody>
          {report.columns.map(({ number, heading, example, meaning, reason, suggestion }) => (
            <tr key={number}>
              <td>
                <strong>{heading}</strong>
                <div class="muted">{example}</div>
              </td>
              <td>
                <SelectField
                  label={t("Meaning of {heading}", { heading })}
                  hideLabel
                  hint={reason && capitalised(reason)}
                  options={meaning === undefined ? [["", t("Choose")], ...meanings] : meanings}
                  value={meaning ?? ""}
                  onChange={chosen => chosen !== "" && onChange(withMeaning(answers, number, chosen))}
                />
                {suggestion && (
                  <button
                    type="button"
                    class="import-suggestion"
                    aria-label={t("Use as {label}: {heading}", { label: suggestion.label, heading })}
                    onClick={() => onChange(withChoice(answers, suggestion.option, suggestion.value))}
                  >
                    {t("Use as {label}", { label: suggestion.label })}
                  </button>
                )}
              </td>
            </tr>
          ))}
        </tbody>
      </Table>
    </section>
  );
}

export function Statuses({ report, answers, onChange }: Props) {
  if (report.statuses.length === 0) return null;
  return (
    <section class="card stack import-columns">
      <h2>{t("Statuses")}</h2>
      <Table label={t("Statuses in the file")}>
        <thead>
          <tr>
            <th>{t("In the file")}</th>
            <th>{t("Taken for")}</th>
          </tr>
        </thead>
        <tbody>
          {report.statuses.map(({ heading, value, meaning, choices }) => {
            const options = choices.map(choice => [choice.value, capitalised(choice.label)] as const);
            return (
              <tr key={`${heading} ${value}`}>
                <td>
                  <strong>{value}</strong>
                  <div class="muted">{heading}</div>
                </td>
                <td>
                  <SelectField
                    label={t("Meaning of {value} in {heading}", { value, heading })}
                    hideLabel
                    options={meaning === undefined ? [["", t("Choose")], ...options] : options}
                    value={meaning === undefined ? "" : `${value}=${meaning}`}
                    onChange={chosen => chosen !== "" && onChange(withChoice(answers, "status", chosen))}
                  />
                </td>
              </tr>
            );
          })}
        </tbody>
      </Table>
    </section>
  );
}

const encodings = () =>
  [
    ["", t("Detect automatically")],
    ["windows-1252", t("Western European")],
    ["windows-1250", t("Central European")],
    ["windows-1251", t("Cyrillic")],
    ["windows-1253", t("Greek")],
    ["windows-1254", t("Turkish")],
    ["windows-1257", t("Baltic")],
  ] as const;

/** Also shown when the file was refused, since another sheet or encoding may be the remedy. */
export function Reading({ sheets, answers, onChange }: Omit<Props, "report"> & { sheets: string[] }) {
  if (sheets.length === 1) return null;
  return sheets.length > 1 ? (
    <SelectField
      label={t("Sheet")}
      options={[["", t("The first with cells")], ...sheets.map(name => [name, name] as const)]}
      value={answers.sheet ?? ""}
      onChange={sheet => onChange({ ...noAnswers, sheet })}
    />
  ) : (
    <SelectField
      label={t("Character encoding")}
      hint={t("Change it if accents look wrong.")}
      options={encodings()}
      value={answers.encoding ?? ""}
      onChange={encoding => onChange({ ...answers, encoding })}
    />
  );
}

/** It has a button because each change makes a new preview, which would interrupt the typing. */
export function VatRate({ answers, onChange }: Omit<Props, "report">) {
  const [typed, setTyped] = useState(answers.vat ?? "");
  const vat = typed.trim() || undefined;
  return (
    <>
      <TextField
        label={t("VAT rate in percent")}
        hint={t("For offers that have no rate, here or in the file.")}
        value={typed}
        onChange={setTyped}
      />
      {vat !== answers.vat && (
        <div class="row">
          <button type="button" onClick={() => onChange({ ...answers, vat })}>
            {t("Use this rate")}
          </button>
        </div>
      )}
    </>
  );
}

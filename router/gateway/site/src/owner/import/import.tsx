// Imports rooms, a menu or existing bookings from a spreadsheet. The server reads the file; this page shows its report.
import "./import.css";
import { useState } from "preact/hooks";
import { staffUrl, useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { SettingsPage } from "@/owner/settings/frame";
import { startWithCollection } from "@/restaurant/settings/order-rules";
import { ErrorMessage, Form, useAction } from "@/ui/action";
import { Checkbox, Field, RadioGroup } from "@/ui/fields";
import { Loading } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { counted, nouns } from "../parts/nouns";
import { Changes, countLines, Remarks } from "./outcome";
import { Columns, Questions, Reading, Statuses, VatRate } from "./questions";
import {
  type Answers,
  apply,
  type Contents,
  FILE_BYTES_MAX,
  noAnswers,
  preview,
  type Report,
  type Upload,
} from "./request";

const rowsText = (count: number, contents: Contents) =>
  counted(count, contents === "offers" ? nouns.offer() : nouns.booking());

interface PreviewProps {
  upload: Upload;
  report: Report;
  onChange: (answers: Answers) => void;
  onImport: () => Promise<void>;
}

function Preview({ upload: { answers, contents }, report, onChange, onImport }: PreviewProps) {
  const problems = countLines(report.problems);
  return (
    <section class="card stack">
      <h2>{t("Preview")}</h2>
      <p role="status">
        {t("{new} new, {changed} to change, {same} already there. Nothing has been imported yet.", {
          new: report.new,
          changed: report.changed,
          same: report.same,
        })}
      </p>
      <Remarks title={t("Rows that cannot be read")} tone="danger" remarks={report.problems} />
      <Remarks title={t("Rows that do not fit, and are left out")} tone="warning" remarks={report.unfit} />
      <Remarks title={t("Please check")} tone="info" remarks={report.notes} />
      <Changes changes={report.changes} />
      <Remarks title={t("Rows that need no import")} tone="info" remarks={report.skipped} />
      {report.changes.length > 0 && (
        <Form
          submit={t("Import {rows}", { rows: rowsText(report.changes.length, contents) })}
          disabled={problems > 0 && !answers.partial}
          onSubmit={onImport}
        >
          {problems > 0 && (
            <Checkbox
              label={
                problems === 1
                  ? t("Leave out the row that cannot be read")
                  : t("Leave out the {problems} rows that cannot be read", { problems })
              }
              hint={t("Or correct the file and choose it again.")}
              value={answers.partial}
              onChange={partial => onChange({ ...answers, partial })}
            />
          )}
          {contents === "reservations" && <p class="muted">{t("No mail is sent about imported bookings.")}</p>}
        </Form>
      )}
    </section>
  );
}

function Done({ report, contents }: { report: Report; contents: Contents }) {
  const provider = useProvider();
  const [path, text] =
    contents === "reservations"
      ? ["/bookings", t("See the bookings")]
      : provider.kind === "restaurant"
        ? ["/settings/menu", t("See the menu")]
        : ["/settings/offers", t("See the offers")];
  return (
    <section class="card stack">
      <h2>{t("Result")}</h2>
      <p class="notice success" role="status">
        {t("Imported {rows}.", { rows: rowsText(report.written, contents) })}{" "}
        <a href={staffUrl(provider, path)}>{text}</a>
      </p>
      <Remarks
        title={t("Rows that were not imported in full")}
        tone="warning"
        remarks={[...report.unfit, ...report.problems]}
      />
      <Remarks title={t("Please check")} tone="info" remarks={report.notes} />
    </section>
  );
}

export default function Import() {
  const provider = useProvider();
  const [contents, setContents] = useState<Contents>("offers");
  const [upload, setUpload] = useState<Upload>();
  const [report, setReport] = useState<Report>();
  const [done, setDone] = useState<Report>();
  const [importing, setImporting] = useState(false);
  const { busy, error, run } = useAction();

  async function show(next: Upload) {
    setUpload(next);
    setDone(undefined);
    try {
      setReport(await preview(provider.id, next));
    } catch (refusal) {
      // After a wrong answer the columns stay, so that it can be corrected.
      setReport(next.answers === noAnswers ? undefined : report);
      throw refusal;
    }
  }
  const choose = (input: HTMLInputElement) =>
    run(async () => {
      const file = input.files?.[0];
      if (!file) return;
      setReport(undefined);
      setUpload(undefined);
      if (file.size > FILE_BYTES_MAX) throw new InputError(t("The file is larger than 8 MiB. Split it into several."));
      const bytes = new Blob([await file.arrayBuffer()]);

      await show({ contents, name: file.name, bytes, answers: noAnswers });
    });
  function changeContents(next: Contents) {
    setContents(next);
    setDone(undefined);
    if (upload) void run(() => show({ ...upload, contents: next, answers: noAnswers }));
  }
  const answer = (answers: Answers) => upload && void run(() => show({ ...upload, answers }));
  async function importAll(what: Upload) {
    if (provider.kind === "restaurant" && what.contents === "offers") await startWithCollection(provider.id);
    setImporting(true);
    const result = await apply(provider.id, what).finally(() => setImporting(false));
    // The file can raise a new question if the offers have changed since the preview.
    const stopped = !result.applied && result.changes.length + result.questions.length > 0;
    setReport(stopped ? result : undefined);
    setUpload(stopped ? what : undefined);
    const notes = result.notes.slice(report?.notes.length); // those that the preview has not shown
    setDone(stopped ? undefined : { ...result, notes });
  }

  const offers =
    provider.kind === "hotel"
      ? t("Rooms and prices")
      : provider.kind === "restaurant"
        ? t("A menu")
        : t("Offers and prices");
  return (
    <SettingsPage
      title={t("Import")}
      subtitle={t("Bring in a spreadsheet as it is. You see a preview before anything changes.")}
    >
      <fieldset class="stack import" disabled={busy || importing} aria-label={t("Import")}>
        <section class="card stack">
          <RadioGroup
            label={t("What is in the file?")}
            options={[
              ["offers", offers],
              ["reservations", t("Existing bookings")],
            ]}
            value={contents}
            onChange={changeContents}
          />
          <Field
            label={t("Spreadsheet")}
            hint={
              contents === "offers"
                ? t("An .xlsx or CSV file with a name and a price in each row. Importing it twice doubles nothing.")
                : t("An .xlsx or CSV file with a room and dates in each row. Importing it twice doubles nothing.")
            }
          >
            {control => (
              <input
                {...control}
                type="file"
                accept=".xlsx,.csv,.tsv,.txt"
                onClick={event => (event.currentTarget.value = "")} // or the same file could not be chosen again
                onChange={event => void choose(event.currentTarget)}
              />
            )}
          </Field>
          {upload && (
            <>
              <p>
                {t("Showing")} <strong>{upload.name}</strong>
              </p>
              <Reading sheets={report?.sheets ?? []} answers={upload.answers} onChange={answer} />
              {contents === "offers" && <VatRate answers={upload.answers} onChange={answer} />}
            </>
          )}
          <ErrorMessage error={error} />
          {busy && <Loading />}
        </section>
        {done && <Done report={done} contents={contents} />}
        {upload && report && (
          <>
            <Questions report={report} answers={upload.answers} onChange={answer} />
            <Columns report={report} answers={upload.answers} onChange={answer} />
            <Statuses report={report} answers={upload.answers} onChange={answer} />
            {report.questions.length === 0 && error === undefined && (
              <Preview upload={upload} report={report} onChange={answer} onImport={() => importAll(upload)} />
            )}
          </>
        )}
      </fieldset>
    </SettingsPage>
  );
}

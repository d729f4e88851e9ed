// The rows of a report: what changes, and what is left out and why.
import { useState } from "preact/hooks";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Badge, Table, type Tone } from "@/ui/page";
import type { Report } from "./request";

const PAGE_ROWS = 25;
const LINES_SHOWN = 8;

type Remark = Schemas["ImportRemark"];

export const countLines = (remarks: Remark[]) => remarks.reduce((sum, { lines }) => sum + lines.length, 0);

function useFirst<Row>(rows: Row[]) {
  const [count, setCount] = useState(PAGE_ROWS);
  const more = rows.length > count && (
    <button type="button" class="show-more" onClick={() => setCount(count * 4)}>
      {t("Show more ({count, number} not shown)", { count: rows.length - count })}
    </button>
  );
  return [rows.slice(0, count), more] as const;
}

function Lines({ lines }: { lines: number[] }) {
  const [all, setAll] = useState(false);
  if (lines.length === 0) return null;
  const hidden = all ? 0 : lines.length - LINES_SHOWN;
  return (
    <>
      <strong>
        {lines.length > 1 ? t("Lines") : t("Line")} {(hidden > 0 ? lines.slice(0, LINES_SHOWN) : lines).join(", ")}
      </strong>
      {hidden > 0 && (
        <button type="button" class="quiet small" onClick={() => setAll(true)}>
          {t("and {count, number} more", { count: hidden })}
        </button>
      )}
      {": "}
    </>
  );
}

export function Remarks({ title, tone, remarks }: { title: string; tone: Tone; remarks: Remark[] }) {
  const [shown, more] = useFirst(remarks);
  if (remarks.length === 0) return null;
  return (
    <section class={`notice ${tone} stack tight import-remarks`} aria-label={title}>
      <h3>{title}</h3>
      <ul>
        {shown.map(({ text, lines }) => (
          <li key={text}>
            <Lines lines={lines} />
            {text}
          </li>
        ))}
      </ul>
      {more}
    </section>
  );
}

export function Changes({ changes }: Pick<Report, "changes">) {
  const [shown, more] = useFirst(changes);
  if (changes.length === 0) return null;
  return (
    <>
      <Table label={t("Changes")}>
        <thead>
          <tr>
            <th class="number">{t("Line")}</th>
            <th>{t("Offer")}</th>
            <th>{t("Details")}</th>
          </tr>
        </thead>
        <tbody>
          {shown.map(change => (
            <tr key={change.line}>
              <td class="number">{change.line}</td>
              <td>
                {change.offer}{" "}
                <Badge tone={change.new ? "success" : "info"}>{change.new ? t("New") : t("Changed")}</Badge>
              </td>
              <td>{change.words.replaceAll(" -> ", " → ")}</td>
            </tr>
          ))}
        </tbody>
      </Table>
      {more}
    </>
  );
}

// /staff/PROVIDER/settings/changes: the record of cancellations and price changes, and undoing one person's.
import { useState } from "preact/hooks";
import { read, readAll, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { usePages } from "@/api/query";
import { useQueryString } from "@/lib/address";
import { addDays, addMinutes, isDay, timeAt, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { SelectField, TextField } from "@/ui/fields";
import { PagedList } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { SettingsPage } from "../settings/frame";
import { ChangeTable, useActorName, type Change } from "./change-table";
import "../parts/parts.css";

const clockOr = (text: string | undefined, usual: string) =>
  text && /^([01]\d|2[0-3]):[0-5]\d$/.test(text) ? text : usual;

function Content() {
  const { id: provider, zone } = useProvider();
  const nameOf = useActorName();
  const [query, setQuery] = useQueryString();
  const [preview, setPreview] = useState<Change[]>([]);
  const [done, setDone] = useState<Change[] | undefined>(undefined);
  const from = isDay(query.from) ? query.from : addDays(today(zone), -7);
  const to = isDay(query.to) ? query.to : today(zone);
  const start = clockOr(query.start, "00:00");
  const end = clockOr(query.end, "23:59");
  const period = { starts_at: timeAt(from, start, zone), ends_at: addMinutes(timeAt(to, end, zone), 1) };
  const actor = query.who || undefined;
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/providers/{provider}/changes", { provider, actor, ...period, page_token });
      return { ...page, rows: page.changes };
    },
    [provider, actor, period],
  );
  const [people] = useState(new Map<string, string>()); // everybody who has been listed, also under another filter
  for (const change of pages.data ?? []) people.set(change.actor, nameOf(change));

  const showPreview = async () => {
    if (!actor) throw new InputError(t("Choose whose changes to undo."));
    const changes = await readAll(
      "/v1/providers/{provider}/changes",
      { provider, actor, ...period, preview: true },
      page => page.changes,
    );
    if (!changes[0]) throw new InputError(t("There is nothing to undo in this period."));
    setPreview(changes);
  };
  const undo = async (newest: Change) => {
    // Nothing that came after the preview is undone.
    const ends_at = new Date(Date.parse(newest.at) + 1).toISOString();
    const results: Change[] = [];
    let page_token: string | undefined;
    do {
      const page = await write(
        "post",
        "/v1/providers/{provider}/changes/undo",
        { provider },
        { actor: newest.actor, ...period, ends_at, page_token },
      );
      results.push(...page.changes);
      page_token = page.page_token;
    } while (page_token);
    setPreview([]);
    setDone(results);
  };

  const newest = preview[0];
  const left = done?.filter(change => change.reason) ?? [];
  return (
    <>
      <div class="owner-fields">
        <TextField label={t("First day")} type="date" value={from} onChange={text => setQuery({ from: text })} />
        <TextField label={t("From")} type="time" value={start} onChange={text => setQuery({ start: text })} />
        <TextField label={t("Last day")} type="date" value={to} onChange={text => setQuery({ to: text })} />
        <TextField label={t("Until")} type="time" value={end} onChange={text => setQuery({ end: text })} />
        <SelectField
          label={t("Changed by")}
          options={[["", t("Everybody")], ...people]}
          value={actor ?? ""}
          onChange={who => setQuery({ who })}
        />
      </div>
      <div class="row">
        <ActionButton onClick={showPreview}>{t("Preview an undo")}</ActionButton>
      </div>
      <PagedList pages={pages} empty={t("No changes in this period.")}>
        {changes => <ChangeTable label={t("Changes")} changes={changes} />}
      </PagedList>
      {newest && (
        <Dialog wide title={t("Undo the changes by {name}?", { name: nameOf(newest) })} onClose={() => setPreview([])}>
          <p>
            {t("Refunds stay made, so those amounts are due again. Bookings keep the price at which they were sold.")}
          </p>
          <ChangeTable label={t("Preview")} changes={preview} preview />
          <div class="row">
            <ActionButton class="primary" onClick={() => undo(newest)}>
              {t("Undo these changes")}
            </ActionButton>
          </div>
        </Dialog>
      )}
      {done && (
        <Dialog
          title={t("Undone: {count} of {all}", { count: done.length - left.length, all: done.length })}
          onClose={() => setDone(undefined)}
        >
          {left.length > 0 && <ChangeTable label={t("No longer fits")} changes={left} />}
        </Dialog>
      )}
    </>
  );
}

export default function ChangesPage() {
  return (
    <SettingsPage
      title={t("Changes")}
      subtitle={t("Cancellations, price changes and corrections by your staff and programs.")}
    >
      <Content />
    </SettingsPage>
  );
}

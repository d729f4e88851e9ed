// /staff/PROVIDER/settings/tables
import { useState } from "preact/hooks";
import { readAll } from "@/api/client";
import { businessUrl, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Advanced } from "@/owner/parts/section";
import { SettingsPage } from "@/owner/settings/frame";
import { Badge, Empty, Loaded } from "@/ui/page";
import { readTableTypes } from "../offers";
import { ArchiveDialog } from "./archive";
import { Combinations } from "./combinations";
import { PartyDeposit } from "./party-deposit";
import { Seating } from "./seating";
import { NewTablesDialog, TypeDialog, UnitDialog } from "./table-forms";
import "./settings.css";

type Unit = Schemas["Unit"];
type Opened = { add?: boolean; archive?: boolean; type?: Offer; unit?: Unit };

function TypeCard({ type, units, open }: { type: Offer; units: Unit[]; open: (what: Opened) => void }) {
  return (
    <section class="card stack" aria-label={type.name}>
      <div class="row between">
        <h2>
          {type.name} {type.people && <small>{t("{people} seats", { people: type.people })}</small>}{" "}
          {type.state !== "open" && <Badge>{t("Off sale")}</Badge>}
        </h2>
        <button
          type="button"
          class="small"
          aria-label={t("Edit {name}", { name: type.name })}
          onClick={() => open({ type })}
        >
          {t("Edit")}
        </button>
      </div>
      <div class="row">
        {units.length === 0 && (
          <p class="muted">{t("Tables without names: {capacity}", { capacity: type.capacity })}</p>
        )}
        {units.map(unit => (
          <button key={unit.name} type="button" onClick={() => open({ unit })}>
            <span class="visually-hidden">{t("Table")}</span> {unit.name} {unit.area && <small>{unit.area}</small>}
            {unit.walk_in && <Badge tone="info">{t("Walk-ins")}</Badge>}
          </button>
        ))}
      </div>
    </section>
  );
}

export default function TableSettings() {
  const provider = useProvider();
  const [opened, open] = useState<Opened>({});
  const query = useQuery(
    () =>
      Promise.all([
        readTableTypes(provider.id),
        readAll("/v1/providers/{provider}/units", { provider: provider.id }, page => page.units),
      ]),
    [provider.id],
  );
  const [types = [], units = []] = query.data ?? [];
  const onClose = () => open({});
  const actions = (
    <>
      <button type="button" onClick={() => open({ archive: true })}>
        {t("Archive")}
      </button>
      <button type="button" class="primary" disabled={!query.data} onClick={() => open({ add: true })}>
        {t("Add tables")}
      </button>
    </>
  );
  return (
    <SettingsPage
      title={t("Tables")}
      subtitle={<a href={businessUrl(provider, "/table")}>{t("See it as a guest")}</a>}
      actions={actions}
    >
      <Loaded query={query}>
        {() =>
          types.length === 0 ? (
            <Empty>{t("Add your tables, and guests can book them online.")}</Empty>
          ) : (
            <>
              {types.map(type => (
                <TypeCard key={type.id} type={type} units={units.filter(unit => unit.offer === type.id)} open={open} />
              ))}
              <PartyDeposit types={types} />
              <Advanced about={t("joining tables, how long parties stay, cancellation")}>
                <Combinations />
                <Seating />
                <a href={staffUrl(provider, "/settings/offers")}>
                  {t("Cancellation terms and booking rules for each size of table")}
                </a>
              </Advanced>
            </>
          )
        }
      </Loaded>
      {opened.add && <NewTablesDialog types={types} onClose={onClose} />}
      {opened.archive && <ArchiveDialog kind="table" onClose={onClose} />}
      {opened.type && <TypeDialog type={opened.type} onClose={onClose} />}
      {opened.unit && <UnitDialog unit={opened.unit} onClose={onClose} />}
    </SettingsPage>
  );
}

// /staff/PROVIDER/tables: the host's page. The day's parties in order of time, beside the timeline by table.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { CloseButton } from "@/desk/diary/close-dialog";
import { Closures } from "@/desk/diary/closures";
import { useQueryString } from "@/lib/address";
import { addDays, formatDay, isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Checkbox, TextField } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Empty, Loaded, Page } from "@/ui/page";
import { matches } from "../menu/menu";
import { PartyDialog } from "./party-dialog";
import { PartyList } from "./party-list";
import { readService, type Party, type Service } from "./service";
import { Timeline } from "./timeline";
import { WalkInDialog } from "./walk-in";
import "./floor.css";

type Opened = { party?: string; walkIn?: string[] };

function Floor({ service, isToday, open }: { service: Service; isToday: boolean; open: (what: Opened) => void }) {
  const provider = useProvider();
  const [{ q = "", active }, setQuery] = useQueryString();
  const settings = staffUrl(provider, "/settings/tables");
  if (service.types.length === 0 && service.parties.length === 0)
    return (
      <Empty>
        <Linked
          href={settings}
          text={t("There are no tables yet. An owner adds them under <a>Settings, Tables</a>.")}
        />
      </Empty>
    );
  const parties = service.parties
    .filter(({ name, reservation }) => matches(q, name, reservation.reference, reservation.contact?.telephone))
    .filter(({ stage }) => !active || (stage !== "completed" && stage !== "no_show"));
  const onOpen = (party: Party) => open({ party: party.key });
  return (
    <div class="floor">
      <div class="stack floor-list">
        <div class="row between">
          <TextField
            label={t("Filter by name")}
            placeholder={t("Filter by name")}
            hideLabel
            type="search"
            value={q}
            onChange={text => setQuery({ q: text })}
          />
          <Checkbox label={t("Hide finished")} value={Boolean(active)} onChange={on => setQuery({ active: on })} />
        </div>
        <PartyList parties={parties} hasMenu={service.hasMenu} zone={provider.zone} onOpen={onOpen} />
      </div>
      <div class="stack">
        <Timeline
          {...{ service, provider, onOpen }}
          onWalkIn={isToday ? table => open({ walkIn: [table] }) : undefined}
        />
        {service.units.length === 0 && (
          <Empty>
            <Linked
              href={settings}
              text={t("To see who sits where, name your tables under <a>Settings, Tables</a>.")}
            />
          </Empty>
        )}
      </div>
    </div>
  );
}

export default function TablesPage() {
  const provider = useProvider();
  const [query, setQuery] = useQueryString();
  const [opened, open] = useState<Opened>({});
  // After midnight, the present business day can still be yesterday.
  const current = useQuery(() => read("/v1/providers/{provider}/covers", { provider: provider.id }), [provider.id], {
    refreshMs: 60_000,
  });
  const present = current.data?.day ?? today(provider.zone);
  const day = isDay(query.day) ? query.day : present;
  const service = useQuery(() => readService(provider.id, day), [provider.id, day]);
  const { data } = service;
  const party = data?.parties.find(({ key }) => key === opened.party);
  const show = (next: string) => isDay(next) && setQuery({ day: next === present ? undefined : next });
  const close = () => open({});
  const actions = (
    <>
      <button type="button" aria-label={t("Previous day")} onClick={() => show(addDays(day, -1))}>
        ‹
      </button>
      <TextField label={t("Show day")} hideLabel type="date" value={day} onChange={show} />
      <button type="button" aria-label={t("Next day")} onClick={() => show(addDays(day, 1))}>
        ›
      </button>
      <button type="button" disabled={day === present} onClick={() => show(present)}>
        {t("Today")}
      </button>
      <button type="button" class="primary" disabled={day !== present} onClick={() => open({ walkIn: [] })}>
        {t("Walk-in")}
      </button>
      <CloseButton day={day} suggest="tables" />
    </>
  );
  const covers = data
    ? ` · ${t("{count, plural, one {# cover} other {# covers}}", { count: data.covers.covers })}`
    : "";
  return (
    <Page title={t("Tables")} subtitle={formatDay(day) + covers} actions={actions}>
      <Closures blocks={data?.blocks} />
      <Loaded query={service}>{loaded => <Floor service={loaded} isToday={day === present} open={open} />}</Loaded>
      {data && party && <PartyDialog party={party} service={data} onClose={close} />}
      {data && opened.walkIn && <WalkInDialog service={data} tables={opened.walkIn} onClose={close} />}
    </Page>
  );
}

// The cluster as all of its nodes see it: the view of `maitre top`, drawn.
import "./live.css";
import { useRef } from "preact/hooks";
import { read } from "@/api/client";
import { usePages, useQuery } from "@/api/query";
import { useQueryString } from "@/lib/address";
import { useNow } from "@/lib/timers";
import { Section } from "@/owner/parts/section";
import { NumberField, SelectField } from "@/ui/fields";
import { Loaded, PagedList } from "@/ui/page";
import { AdminPage } from "../frame";
import type { Overview } from "./overview";
import { Beliefs, Moves, Replicas } from "./panels";
import { Ring } from "./ring";
import { type Sample, Timeline, withSample } from "./timeline";

const STALE_MS = 5000;

function BusinessField({ value, onChange }: { value: string; onChange: (id: string) => void }) {
  const pages = usePages(async page_token => {
    const page = await read("/v1/providers", { page_size: 200, page_token });
    return { rows: page.providers ?? [], page_token: page.page_token };
  }, []);
  return (
    <PagedList pages={pages} empty="There is no business yet.">
      {rows => {
        const names = rows.map(({ id, name }) => [id, name] as const).sort((a, b) => a[1].localeCompare(b[1]));
        return <SelectField label="Business" value={value} onChange={onChange} options={[["", "Choose…"], ...names]} />;
      }}
    </PagedList>
  );
}

function Placement({ overview }: { overview: Overview }) {
  const [{ business = "", shard }, change] = useQueryString();
  const where = useQuery(async () => (business ? read("/v1/cluster/where", { id: business }) : undefined), [business]);
  const number = shard ? Number(shard) : where.data?.shard;
  const selected = overview.shards.find(row => row.shard === number);
  const select = (next: number | undefined) => change({ shard: next?.toString(), business: undefined });
  return (
    <div class="live-columns">
      <Section
        title="Ring"
        help="Each sector is a shard, and shard 0 holds the accounts. The outer band has the colour of its leader, or red without one, and the inner bands are its other replicas. Grey is unknown. A red line joins nodes that have lost contact."
      >
        <Ring overview={overview} selected={selected} onSelect={select} />
      </Section>
      <div class="stack">
        <Section title="Replicas" help="Choose a business or a shard to see where its data is.">
          <div class="row">
            <BusinessField value={business} onChange={id => change({ business: id, shard: undefined })} />
            <NumberField label="Shard" value={number} max={overview.shards.length - 1} onChange={select} />
          </div>
          <Loaded query={where}>{() => null}</Loaded>
          {selected && <Replicas shard={selected} />}
          {shard && !selected && <p>The shards are numbered from 0 to {overview.shards.length - 1}.</p>}
        </Section>
        <Moves overview={overview} />
        <Beliefs overview={overview} />
      </div>
    </div>
  );
}

function Summary({ overview: { summary, notes, nodes, shards }, at }: { overview: Overview; at: number }) {
  const age = useNow() - at;
  if (age > STALE_MS)
    return <p class="notice danger">No update for {Math.round(age / 1000)} s. This view is out of date.</p>;
  const well = nodes.every(({ answers, doubts = [] }) => answers && doubts.length === 0);
  const serves = shards.length > 0 && shards.every(({ state }) => state === "led");
  return (
    <p class={`notice ${!serves ? "danger" : well ? "success" : "warning"}`} role="status">
      <strong>{summary}</strong> {notes.join(" ")}
    </p>
  );
}

function Content() {
  const history = useRef<Sample[]>([]);
  const query = useQuery(
    async () => {
      const overview = await read("/v1/cluster/overview", {});
      const at = Date.now();
      history.current = withSample(history.current, overview, at);
      return { overview, at, samples: history.current };
    },
    [],
    { refreshMs: 1000 },
  );
  return (
    <Loaded query={query}>
      {({ overview, at, samples }) => (
        <>
          <Summary overview={overview} at={at} />
          <Placement overview={overview} />
          <Timeline overview={overview} samples={samples} />
        </>
      )}
    </Loaded>
  );
}

export default function LivePage() {
  return (
    <AdminPage title="Live view">
      <Content />
    </AdminPage>
  );
}

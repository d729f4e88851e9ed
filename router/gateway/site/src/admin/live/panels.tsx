// What the ring shows, in words.
import { Section } from "@/owner/parts/section";
import { Badge, Table } from "@/ui/page";
import { beliefsText, colourOf, counted, durationText, movesOf, type Overview, type Shard } from "./overview";

const NodeName = ({ node }: { node: number }) => (
  <strong class="nowrap">
    <svg width="10" height="10" aria-hidden="true">
      <circle cx="5" cy="5" r="5" fill={colourOf(node)} />
    </svg>{" "}
    Node {node}
  </strong>
);

function replicaText({ leader }: Shard, { node, role, phase, lag }: Shard["replicas"][number]): string {
  if (phase === "joining") return "is getting a replica";
  const follows = role === "follower" && leader !== undefined ? "follows" : "has no leader";
  return [
    !role ? "is silent" : node === leader ? "leads" : follows,
    lag && `${lag} ${lag === 1 ? "entry" : "entries"} behind`,
    phase && "and is giving up its replica",
  ]
    .filter(Boolean)
    .join(", ");
}

export const Replicas = ({ shard }: { shard: Shard }) => (
  <ul class="live-list" aria-label={`Replicas of shard ${shard.shard}`}>
    {shard.replicas.map(replica => (
      <li key={replica.node}>
        <NodeName node={replica.node} /> {replicaText(shard, replica)}
      </li>
    ))}
  </ul>
);

export function Moves({ overview }: { overview: Overview }) {
  const moves = movesOf(overview);
  if (moves.length === 0) return null;
  return (
    <Section title="Moves">
      <ul class="live-list">
        {moves.map(({ key, from, to, count }) => (
          <li key={key}>
            {counted(count, "replica")} still to go {from && "from"} {from && <NodeName node={from} />} to{" "}
            <NodeName node={to} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

export const Beliefs = ({ overview }: { overview: Overview }) => (
  <Section title="Nodes">
    <Table label="What each node reports">
      <thead>
        <tr>
          <th>Node</th>
          <th>Believes</th>
          <th>Leads</th>
          <th>Requests</th>
          <th>Errors</th>
          <th>p99</th>
        </tr>
      </thead>
      <tbody>
        {overview.nodes.map(row => (
          <tr key={row.node}>
            <th scope="row">
              <NodeName node={row.node} />
            </th>
            <td>{row.answers ? beliefsText(row) : <Badge tone="danger">Silent</Badge>}</td>
            <td class="nowrap">{row.answers ? `${row.leads} of ${row.replicas}` : "–"}</td>
            <td>{row.traffic ? `${row.traffic.reads_per_s + row.traffic.writes_per_s}/s` : "–"}</td>
            <td>{row.traffic ? `${row.traffic.errors_per_s}/s` : "–"}</td>
            <td class="nowrap">{row.traffic?.p99_us ? durationText(row.traffic.p99_us / 1000) : "–"}</td>
          </tr>
        ))}
      </tbody>
    </Table>
  </Section>
);

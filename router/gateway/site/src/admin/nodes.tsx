import { write } from "@/api/client";
import type { Schemas } from "@/api/types";
import { useStored } from "@/lib/storage";
import { useNow } from "@/lib/timers";
import { Section } from "@/owner/parts/section";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Badge, Table, type Tone } from "@/ui/page";

type ClusterNode = Schemas["ClusterNode"];

const OFF_MS = 60_000;
const CLOCK_TOLERANCE_MS = 1000; // the measurement includes the network's delay

const states: Record<ClusterNode["state"], [string, Tone]> = {
  alive: ["Running", "success"],
  suspect: ["Not answering", "warning"],
  dead: ["Unreachable", "danger"],
  left: ["Removed", "info"],
};

export function sizeText(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${(bytes / 1024 ** power).toFixed(power > 0 ? 1 : 0)} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

function Clock({ aheadMs }: { aheadMs?: number }) {
  if (aheadMs === undefined) return <>Unknown</>;
  if (Math.abs(aheadMs) < CLOCK_TOLERANCE_MS) return <>In step</>;
  return (
    <Badge tone="warning">{`${(Math.abs(aheadMs) / 1000).toFixed(1)} s ${aheadMs > 0 ? "ahead" : "behind"}`}</Badge>
  );
}

function Disk({ node: { stored_bytes = 0, free_bytes } }: { node: ClusterNode }) {
  if (free_bytes === undefined) return <>Unknown</>;
  if (free_bytes === 0) return <Badge tone="danger">Full</Badge>;
  return <>{`${sizeText(stored_bytes)} used, ${sizeText(free_bytes)} free`}</>;
}

export function Nodes({ cluster }: { cluster: Schemas["StatusReply"] }) {
  // The other nodes do not know that one is switched off, because it keeps voting. This tab remembers it.
  const [offUntil, setOffUntil] = useStored<Partial<Record<number, number>>>("nodes-off", {});
  const now = useNow();
  const setDown = async (node: number, for_ms: number) => {
    const text =
      "It hands its shards to the other nodes and answers no client. It keeps its copies current, and comes back by itself.";
    if (
      for_ms > 0 &&
      !(await confirm({ title: `Switch off node ${node} for a minute?`, text, button: "Switch it off" }))
    )
      return;
    const left = await write("put", "/v1/cluster/nodes/{node}/down", { node }, { for_ms });
    setOffUntil({ ...offUntil, [node]: left.for_ms > 0 ? Date.now() + left.for_ms : 0 });
  };
  const help = `Release ${cluster.version}, ${cluster.shard_count} shards and the system shard. Clocks are compared with that of the answering node.`;
  return (
    <Section title="Nodes" help={help}>
      <Table label="List of nodes">
        <thead>
          <tr>
            <th>Node</th>
            <th>Status</th>
            <th>Leads</th>
            <th>Disk</th>
            <th>Clock</th>
            <th class="owner-actions">Demonstration</th>
          </tr>
        </thead>
        <tbody>
          {cluster.nodes.map(row => {
            const { node, state } = row;
            const offSeconds = Math.min(OFF_MS / 1000, Math.ceil(((offUntil[node] ?? 0) - now) / 1000));
            const isOff = offSeconds > 0 && state === "alive";
            const [text, tone] = isOff ? ([`Switched off for ${offSeconds} s`, "warning"] as const) : states[state];
            const verb = isOff ? "Switch on" : "Switch off";
            return (
              <tr key={node}>
                <th scope="row" class="nowrap">
                  Node {node}{" "}
                  <small>{[row.client_endpoint.replace("tcp://", ""), row.zone].filter(Boolean).join(", ")}</small>
                </th>
                <td>
                  <Badge tone={tone}>{text}</Badge>{" "}
                  {row.moves !== undefined && `Copying: ${row.moves_done ?? 0} of ${row.moves}`}
                </td>
                <td class="nowrap">
                  {row.leads} of {row.replicas} shards
                </td>
                <td class="nowrap">
                  <Disk node={row} />
                </td>
                <td class="nowrap">
                  <Clock aheadMs={row.clock_ahead_ms} />
                </td>
                <td class="owner-actions">
                  {state === "alive" && cluster.nodes.length > 1 && (
                    <ActionButton
                      class="small"
                      label={`${verb} node ${node}`}
                      onClick={() => setDown(node, isOff ? 0 : OFF_MS)}
                    >
                      {verb}
                    </ActionButton>
                  )}
                </td>
              </tr>
            );
          })}
        </tbody>
      </Table>
    </Section>
  );
}

import { write } from "@/api/client";
import type { Schemas } from "@/api/types";
import { useStored } from "@/lib/storage";
import { useNow } from "@/lib/timers";
import { Section } from "@/owner/parts/section";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Badge, Table, type Tone } from "@/ui/page";

type ClusterNode = Schemas["ClusterNode"];
type Problem = Schemas["ClusterProblem"];

const OFF_MS = 60_000;

const states: Record<ClusterNode["state"], [string, Tone]> = {
  alive: ["Running", "success"],
  suspect: ["Not answering", "warning"],
  dead: ["Unreachable", "danger"],
  left: ["Shut down", "warning"],
};

const stateOf = ({ state, forbidden, down }: ClusterNode): [string, Tone] =>
  forbidden ? ["Forbidden", "danger"] : down ? ["Switched off", "warning"] : states[state];

export function sizeText(bytes: number): string {
  const power = Math.min(4, Math.floor(Math.log2(Math.max(1, bytes)) / 10));
  return `${(bytes / 1024 ** power).toFixed(power > 0 ? 1 : 0)} ${["B", "KiB", "MiB", "GiB", "TiB"][power]}`;
}

export const toneOf = ({ severity }: Problem): Tone => (severity === "error" ? "danger" : "warning");

const diskLabels: Partial<Record<string, string>> = {
  disk_full: "Full",
  disk_low: "Nearly full",
  disk_slow: "Slow",
  disk_corrupt: "Corrupt data",
};

function Clock({ node, problems }: { node: ClusterNode; problems: Problem[] }) {
  const problem = problems.find(({ kind }) => kind === "clock_wrong");
  if (problem) return <Badge tone={toneOf(problem)}>Wrong</Badge>;
  return <>{node.clock_ahead_ms === undefined ? "Unknown" : "In step"}</>;
}

function Disk({ node: { stored_bytes = 0, free_bytes }, problems }: { node: ClusterNode; problems: Problem[] }) {
  return (
    <>
      {problems
        .filter(({ kind }) => kind in diskLabels)
        .map(problem => (
          <span key={problem.kind}>
            <Badge tone={toneOf(problem)}>{diskLabels[problem.kind]}</Badge>{" "}
          </span>
        ))}
      {free_bytes === undefined ? "Unknown" : `${sizeText(stored_bytes)} used, ${sizeText(free_bytes)} free`}
    </>
  );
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
  const canSpareOne =
    cluster.survives?.startsWith("the loss of any") && cluster.nodes.every(({ node }) => (offUntil[node] ?? 0) <= now);
  const help = `Release ${cluster.version}, ${cluster.shard_count} shards and the system shard.`;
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
            const [text, tone] = isOff ? ([`Switched off for ${offSeconds} s`, "warning"] as const) : stateOf(row);
            const problems = cluster.problems?.filter(problem => problem.node === node) ?? [];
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
                  <Disk node={row} problems={problems} />
                </td>
                <td class="nowrap">
                  <Clock node={row} problems={problems} />
                </td>
                <td class="owner-actions">
                  {state === "alive" && (isOff || canSpareOne) && (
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

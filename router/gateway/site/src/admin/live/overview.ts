// Words and colours for the gateway's overview of the cluster.
import type { Schemas } from "@/api/types";

export type Overview = Schemas["ClusterOverview"];
export type OverviewNode = Schemas["OverviewNode"];
export type Shard = Schemas["OverviewShard"];
export type Election = Schemas["OverviewElection"];

// Red and grey are left out, because they mark failures.
const colours = ["#1f5fa8", "#9b3fa8", "#00808f", "#4a3520", "#3b2a8c", "#6f7a00", "#a86a00", "#1c7c45"];
export const colourOf = (node: number) => colours.at((node - 1) % colours.length);

export const counted = (count: number, noun: string) => `${count} ${noun}${count === 1 ? "" : "s"}`;

export const durationText = (ms: number) => (ms < 1000 ? `${ms} ms` : `${(ms / 1000).toFixed(1)} s`);

const nodesText = (nodes: number[]) => `${nodes.length === 1 ? "node" : "nodes"} ${nodes.join(", ")}`;

export function beliefsText({ doubts = [] }: OverviewNode): string {
  const beliefs = [...new Set(doubts.map(doubt => doubt.belief))];
  const about = (belief: string) => doubts.filter(doubt => doubt.belief === belief).map(doubt => doubt.node);
  return beliefs.map(belief => `${nodesText(about(belief))} ${belief}`).join("; ") || "all alive";
}

export function electionText({ previous, handover, leaders }: Election): string {
  if (previous === undefined) return `Started; elected ${nodesText(leaders)}`;
  if (handover) return `Node ${previous} handed over to ${nodesText(leaders)}`;
  return `Node ${previous} lost the lead; elected ${nodesText(leaders)}`;
}

/** The replicas that are being filled, by the node that they replace, if any, and the node that gets them. */
export function movesOf({ shards }: Overview) {
  const moves = new Map<string, { key: string; from?: number; to: number; count: number }>();
  for (const { replicas } of shards) {
    const from = replicas.find(({ phase }) => phase === "leaving")?.node;
    for (const { node: to } of replicas.filter(({ phase }) => phase === "joining")) {
      const key = `${from} ${to}`;
      moves.set(key, { key, from, to, count: (moves.get(key)?.count ?? 0) + 1 });
    }
  }
  return [...moves.values()].sort((a, b) => a.to - b.to || (a.from ?? 0) - (b.from ?? 0));
}

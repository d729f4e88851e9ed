// The last minutes: requests and the nodes' states since the page was opened, and the elections that the nodes remember.
import { formatAs, localZone } from "@/lib/dates";
import { Section } from "@/owner/parts/section";
import { Table } from "@/ui/page";
import { durationText, electionText, type Overview, type OverviewNode } from "./overview";

const WINDOW_MS = 180_000;
const GAP_MS = 5000; // a sample says nothing about a longer time, as when the tab was asleep

export interface Sample {
  from: number;
  at: number;
  requests: number;
  states: Map<number, string>;
}

const stateOf = ({ answers, doubts = [] }: OverviewNode) =>
  !answers ? "silent" : doubts.length > 0 ? "doubts" : "well";

export function withSample(samples: Sample[], { nodes }: Overview, at: number): Sample[] {
  const from = Math.max(samples.at(-1)?.at ?? at - 1000, at - GAP_MS);
  const requests = nodes.reduce(
    (sum, { traffic }) => sum + (traffic ? traffic.reads_per_s + traffic.writes_per_s : 0),
    0,
  );
  const states = new Map(nodes.map(node => [node.node, stateOf(node)]));
  return [...samples.filter(sample => sample.at > at - WINDOW_MS), { from, at, requests, states }];
}

function periodsOf(samples: Sample[], node: number) {
  const periods: { from: number; at: number; state: string }[] = [];
  for (const { from, at, states } of samples) {
    const state = states.get(node);
    const last = periods.at(-1);
    if (last && last.state === state && last.at === from) last.at = at;
    else if (state) periods.push({ from, at, state });
  }
  return periods;
}

function Lanes({ overview, samples, now }: { overview: Overview; samples: Sample[]; now: number }) {
  const percent = (ms: number) => `${(100 * ms) / WINDOW_MS}%`;
  const span = (from: number, to: number) => ({ x: percent(from - now + WINDOW_MS), width: percent(to - from) });
  const peak = Math.max(0, ...samples.map(({ requests }) => requests));
  return (
    <div class="live-lanes" role="img" aria-label="Requests, elections and the nodes in the last three minutes">
      <span>
        Requests
        <br />
        <small>peak {peak}/s</small>
      </span>
      <svg height="56">
        {samples.map(({ from, at, requests }) => (
          <rect key={at} class="requests" {...span(from, at)} y={56 - (52 * requests) / (peak || 1)} height="56" />
        ))}
      </svg>
      <span>Elections</span>
      <svg height="18">
        {overview.elections.map(({ age_ms, pause_ms = 0, previous, handover }, index) => (
          <rect
            key={index}
            class={previous === undefined || handover ? "planned" : "failover"}
            {...span(now - age_ms - Math.max(pause_ms, WINDOW_MS / 300), now - age_ms)}
            height="18"
          />
        ))}
      </svg>
      {overview.nodes.map(({ node }) => [
        <span key={`label ${node}`}>Node {node}</span>,
        <svg key={node} height="14">
          {periodsOf(samples, node).map(({ from, at, state }) => (
            <rect key={from} class={state} {...span(from, at)} height="14" />
          ))}
        </svg>,
      ])}
      <span />
      <small class="row between">
        <span>3 min ago</span>
        <span>2 min</span>
        <span>1 min</span>
        <span>now</span>
      </small>
    </div>
  );
}

export function Timeline({ overview, samples }: { overview: Overview; samples: Sample[] }) {
  const now = samples.at(-1)?.at ?? 0;
  const time = (ageMs: number) =>
    formatAs(new Date(now - ageMs).toISOString(), { dateStyle: "medium", timeStyle: "medium" }, localZone);
  return (
    <Section
      title="Timeline"
      help="A node is green while it sees all others alive, amber while it does not, and red while it is silent. Elections after a failure are red."
    >
      <Lanes overview={overview} samples={samples} now={now} />
      <Table label="Elections">
        <thead>
          <tr>
            <th>Time</th>
            <th>Election</th>
            <th>Shards</th>
            <th>Longest pause</th>
          </tr>
        </thead>
        <tbody>
          {overview.elections.map((election, index) => (
            <tr key={index}>
              <td>{time(election.age_ms)}</td>
              <td>{electionText(election)}</td>
              <td>{election.shards.length}</td>
              <td>{election.pause_ms === undefined ? "–" : durationText(election.pause_ms)}</td>
            </tr>
          ))}
        </tbody>
      </Table>
      {overview.elections_omitted && <p class="muted">Earlier elections are not shown.</p>}
    </Section>
  );
}

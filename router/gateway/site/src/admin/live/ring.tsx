// The shards as sectors of a ring, with one band for each replica, and the nodes inside it.
import { colourOf, movesOf, type Overview, type Shard } from "./overview";

const OUTER = 222;
const LEADER_BAND = 24;
const FOLLOWER_BANDS = 33;
const INNER = OUTER - LEADER_BAND - FOLLOWER_BANDS;
const LABELS_MAX = 17;

type Point = [x: number, y: number];

/** `turn` is the share of a full turn, clockwise from the top. */
const point = (turn: number, radius: number): Point => [
  radius * Math.sin(2 * Math.PI * turn),
  -radius * Math.cos(2 * Math.PI * turn),
];

const sector = (from: number, to: number, outer: number, inner: number) =>
  `M${point(from, outer)} A${outer},${outer} 0 0 1 ${point(to, outer)} ` +
  `L${point(to, inner)} A${inner},${inner} 0 0 0 ${point(from, inner)}Z`;

/** A straight line that stops `gap` before its end. */
function line([x, y]: Point, [toX, toY]: Point, gap = 0): string {
  const share = 1 - gap / Math.max(1, Math.hypot(toX - x, toY - y));
  return `M${x},${y} l${(toX - x) * share},${(toY - y) * share}`;
}

function Sector({ shard, count, onClick }: { shard: Shard; count: number; onClick: () => void }) {
  const gap = Math.min(0.05 / count, 0.002);
  const band = (outer: number, width: number) =>
    sector(shard.shard / count + gap, (shard.shard + 1) / count - gap, outer, outer - width + 1.5);
  const leader = shard.state === "led" ? shard.leader : undefined;
  const others = shard.replicas.filter(({ node }) => node !== leader);
  const width = FOLLOWER_BANDS / others.length;
  return (
    <g class="live-sector" onClick={onClick}>
      <title>{`Shard ${shard.shard}`}</title>
      <path class={`live-${shard.state}`} d={band(OUTER, LEADER_BAND)} fill={colourOf(leader ?? 0)} />
      {others.map(({ node, role, phase }, index) => (
        <path
          key={node}
          class={phase === "joining" ? "live-joining" : role ? "live-follower" : "live-unknown"}
          d={band(OUTER - LEADER_BAND - index * width, width)}
          fill={colourOf(node)}
          stroke={phase === "joining" ? colourOf(node) : undefined}
        />
      ))}
    </g>
  );
}

interface Props {
  overview: Overview;
  selected: Shard | undefined;
  onSelect: (shard: number) => void;
}

export function Ring({ overview, selected, onSelect }: Props) {
  const { nodes, shards } = overview;
  const count = shards.length;
  const orbit = nodes.length > 8 ? 132 : 90;
  const size = Math.min(24, (2.7 * orbit) / nodes.length);
  const ordered = nodes.toSorted((a, b) => (a.group ?? 0) - (b.group ?? 0));
  const places = new Map(ordered.map(({ node }, index) => [node, point(index / nodes.length, orbit)]));
  const at = (node = 0): Point => places.get(node) ?? [0, 0];
  const answering = new Set(nodes.filter(({ answers }) => answers).map(({ node }) => node));
  const step = Math.ceil(count / LABELS_MAX);
  return (
    <svg class="live-ring" viewBox="-250 -250 500 500" role="img" aria-label={`The ring. ${overview.summary}`}>
      <marker id="live-arrow" viewBox="0 0 6 6" refX="3" refY="3" markerWidth="4" markerHeight="4" orient="auto">
        <path d="M0,0 6,3 0,6Z" />
      </marker>
      {shards.map(shard => (
        <Sector key={shard.shard} shard={shard} count={count} onClick={() => onSelect(shard.shard)} />
      ))}
      {shards
        .filter(({ shard }) => shard % step === 0 && shard + step / 2 < count)
        .map(({ shard }) => (
          <text key={shard} class="live-label" transform={`translate(${point((shard + 0.5) / count, OUTER + 14)})`}>
            {shard}
          </text>
        ))}
      {[...new Set(ordered.flatMap(({ group }) => group ?? []))].map(group => {
        const members = ordered.filter(one => one.group === group).map(({ node }) => node);
        return (
          <path
            key={`group ${group}`}
            class="live-group"
            d={`M${members.map(at).join(" L")}`}
            stroke-width={2 * size + 12}
          >
            <title>{`Group ${group}: nodes ${members.join(", ")}`}</title>
          </path>
        );
      })}
      {nodes.flatMap(({ node, doubts = [] }) =>
        doubts
          .filter(doubt => answering.has(doubt.node))
          .map(doubt => (
            <path
              key={`${node} ${doubt.node}`}
              class="live-cut"
              d={line(at(Math.min(node, doubt.node)), at(Math.max(node, doubt.node)))}
            />
          )),
      )}
      {selected && (
        <path
          class="live-selected"
          d={sector(selected.shard / count, (selected.shard + 1) / count, OUTER + 2, INNER)}
        />
      )}
      {selected?.replicas.map(({ node }) => (
        <path
          key={node}
          d={line(point((selected.shard + 0.5) / count, INNER), at(node))}
          stroke={colourOf(node)}
          stroke-width={node === selected.leader ? 4 : 1.5}
        />
      ))}
      {movesOf(overview).map(({ key, from, to }) => (
        <path key={key} class="live-move" d={line(at(from), at(to), size + 8)} marker-end="url(#live-arrow)" />
      ))}
      {nodes.map(({ node, answers }) => (
        <g key={node} class={answers ? "live-node" : "live-node silent"} transform={`translate(${at(node)})`}>
          <circle r={size} fill={colourOf(node)} />
          <text font-size={size}>{node}</text>
        </g>
      ))}
    </svg>
  );
}

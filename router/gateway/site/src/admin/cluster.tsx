// The cluster's health, as the node that the gateway asks sees it.
import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import { formatTime, localZone } from "@/lib/dates";
import { Loaded } from "@/ui/page";
import { AdminPage } from "./frame";
import { LiveBookings } from "./live-bookings";
import { Nodes, sizeText } from "./nodes";

const Figure = ({ title, value, bad, detail }: { title: string; value: string; bad: boolean; detail: string }) => (
  <div class="card stack tight">
    <h2>{title}</h2>
    <p class={bad ? "admin-figure bad" : "admin-figure"}>{value}</p>
    <small>{detail}</small>
  </div>
);

function Content() {
  const status = useQuery(() => read("/v1/cluster", {}), [], { refreshMs: 1000 });
  const activity = useQuery(() => read("/v1/cluster/activity", {}), [], { refreshMs: 5000 });
  return (
    <>
      <div class="admin-figures">
        {status.data && (
          <Figure
            title="Health"
            value={status.data.healthy ? "Healthy" : "Needs attention"}
            bad={!status.data.healthy}
            detail={`It survives ${status.data.survives}.`}
          />
        )}
        <Loaded query={activity}>
          {({ worker_active, last_backup }) => (
            <>
              <Figure
                title="Worker"
                value={worker_active ? "Running" : "Not running"}
                bad={!worker_active}
                detail={
                  worker_active
                    ? "It sends mails, webhooks and card payments."
                    : "Mails, webhooks and card payments wait until maitre-worker runs."
                }
              />
              <Figure
                title="Last backup"
                value={last_backup ? formatTime(last_backup.ended_at, localZone) : "None recorded"}
                bad={!last_backup}
                detail={last_backup ? sizeText(last_backup.bytes) : "Save one with “maitre snapshot save”."}
              />
            </>
          )}
        </Loaded>
      </div>
      <Loaded query={status}>
        {cluster => (
          <>
            {cluster.leaderless > 0 && (
              <p class="notice danger">{cluster.leaderless} shards have no leader, so their bookings have to wait.</p>
            )}
            {cluster.stalled?.map(({ shard, node, check }) => (
              <p class="notice danger" key={`${shard} ${node}`}>
                Shard {shard} is stalled on node {node}: {check}
              </p>
            ))}
            <Nodes cluster={cluster} />
          </>
        )}
      </Loaded>
      <LiveBookings />
    </>
  );
}

export default function Cluster() {
  return (
    <AdminPage title="Cluster">
      <Content />
    </AdminPage>
  );
}

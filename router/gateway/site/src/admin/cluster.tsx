// The cluster's health, as the node that the gateway asks sees it.
import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { formatTime, localZone } from "@/lib/dates";
import { Loaded } from "@/ui/page";
import { AdminPage } from "./frame";
import { LiveBookings } from "./live-bookings";
import { Nodes, sizeText, toneOf } from "./nodes";

const Figure = ({ title, value, bad, detail }: { title: string; value: string; bad: boolean; detail: string }) => (
  <div class="card stack tight">
    <h2>{title}</h2>
    <p class={bad ? "admin-figure bad" : "admin-figure"}>{value}</p>
    <small>{detail}</small>
  </div>
);

function ageText(ms: number): string {
  const minutes = Math.floor(ms / 60_000);
  if (minutes < 2) return "Just now";
  if (minutes < 120) return `${minutes} minutes ago`;
  return minutes < 48 * 60 ? `${Math.floor(minutes / 60)} hours ago` : `${Math.floor(minutes / (24 * 60))} days ago`;
}

const workerFaults: [kind: string, text: string][] = [
  ["mail_failing", "Mails are failing."],
  ["payments_failing", "Card payments are failing."],
  ["calendars_failing", "A portal's calendar cannot be fetched."],
  ["tasks_abandoned", "It has given up some tasks."],
  ["tasks_waiting", "It is behind with its tasks."],
];

function Worker({ activity, has }: { activity: Schemas["ActivityReply"]; has: (kind: string) => boolean }) {
  const faults = workerFaults.filter(([kind]) => has(kind)).map(([, text]) => text);
  const { worker_active, worker_machine, worker_absent_ms } = activity;
  const where = worker_machine ? ` on ${worker_machine}` : "";
  const inactive = worker_absent_ms === undefined ? "Not in use" : "Not running";
  return (
    <Figure
      title="Worker"
      value={worker_active ? `Running${where}` : inactive}
      bad={has("worker_down") || faults.length > 0}
      detail={
        worker_active
          ? faults.join(" ") || "It sends mails, webhooks and card payments."
          : "Mails, webhooks and card payments wait until maitre-worker runs."
      }
    />
  );
}

function Figures({ cluster }: { cluster: Schemas["StatusReply"] }) {
  const { healthy, survives, activity, problems = [] } = cluster;
  const has = (wanted: string) => problems.some(({ kind }) => kind === wanted);
  const backup = activity?.last_backup;
  return (
    <div class="admin-figures">
      <Figure
        title="Health"
        value={healthy ? (problems.length > 0 ? "Healthy, with warnings" : "Healthy") : "Needs attention"}
        bad={!healthy}
        detail={`It survives ${survives}.`}
      />
      {activity && <Worker activity={activity} has={has} />}
      {activity && (
        <Figure
          title="Last backup"
          value={backup ? formatTime(backup.ended_at, localZone) : "None recorded"}
          bad={!backup || has("backup_old") || has("archive_stopped") || has("archive_gap")}
          detail={
            backup
              ? `${ageText(activity.backup_age_ms ?? 0)}, ${sizeText(backup.bytes)}`
              : "Turn backups on with “maitred setup --backups”, or save one with “maitre snapshot save”."
          }
        />
      )}
    </div>
  );
}

function Content() {
  const status = useQuery(() => read("/v1/cluster", { caller_time: new Date().toISOString() }), [], {
    refreshMs: 1000,
  });
  return (
    <>
      <Loaded query={status}>
        {cluster => (
          <>
            <Figures cluster={cluster} />
            {cluster.problems?.map(problem => (
              <p class={`notice ${toneOf(problem)}`} key={`${problem.kind} ${problem.node}`}>
                <strong>{problem.message}</strong> {problem.advice}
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

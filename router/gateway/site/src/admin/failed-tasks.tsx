// Mails and webhooks that the worker could not deliver: of one provider, or for operators of all.
import { useState } from "preact/hooks";
import { read, write } from "@/api/client";
import { useZone } from "@/api/provider";
import { usePages } from "@/api/query";
import type { Schemas } from "@/api/types";
import { formatTime } from "@/lib/dates";
import { Section } from "@/owner/parts/section";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { SelectField } from "@/ui/fields";
import { PagedList, Table } from "@/ui/page";
import { toast } from "@/ui/toast";
import { isLostPayment, LostPaymentActions } from "./lost-payments";

type Task = Schemas["Task"] & { business?: string };

const kindNames: Record<Task["kind"], string> = {
  webhook: "Webhook",
  mail: "Mail",
  postcode: "Postcode check",
  payment: "Payment",
};
const lists = [
  ["dead", "Given up"],
  ["pending", "Still being tried"],
] as const;

/** A task's id begins with the time of the event that caused it. */
const createdAt = ({ id }: Task) => new Date(parseInt(id.slice(0, 12), 16)).toISOString();

function TaskRow({ task, showBusiness }: { task: Task; showBusiness: boolean }) {
  const zone = useZone();
  const { id, kind, attempts, error, dead, due_at } = task;
  const retry = async () => {
    await write("post", "/v1/tasks/{id}/retry", { id }, {});
    toast("It will be tried again.");
  };
  const drop = async () => {
    if (await confirm({ title: "Discard it?", text: "It will never be sent.", button: "Discard it", danger: true }))
      await write("post", "/v1/tasks/{id}/retry", { id }, { drop: true });
  };
  return (
    <tr>
      <th scope="row">{kindNames[kind]}</th>
      {showBusiness && <td>{task.business ?? "None"}</td>}
      <td class="wide-only">{formatTime(createdAt(task), zone)}</td>
      <td>
        {error ?? "Not tried yet"} {attempts > 0 && <small>(attempts: {attempts})</small>}
      </td>
      <td class="owner-actions">
        {isLostPayment(task) ? (
          <LostPaymentActions task={task} />
        ) : dead ? (
          <>
            <ActionButton class="small" onClick={retry}>
              Retry
            </ActionButton>
            <ActionButton class="small danger" onClick={drop}>
              Discard
            </ActionButton>
          </>
        ) : (
          due_at && formatTime(due_at, zone)
        )}
      </td>
    </tr>
  );
}

export function FailedTasks({ provider }: { provider?: string }) {
  const [list, setList] = useState<"dead" | "pending">("dead");
  const dead = list === "dead";
  const pages = usePages<Task>(
    async page_token => {
      const page = await read("/v1/tasks", {
        provider,
        dead,
        page_size: 50,
        page_token,
        expand: provider ? undefined : ["provider"],
      });
      return {
        ...page,
        rows: page.tasks.map(task => ({ ...task, business: page.expanded?.providers?.[task.provider]?.name })),
      };
    },
    [provider, dead],
    { refreshMs: 15_000 },
  );
  return (
    <Section
      title="Failed mails and webhooks"
      action={<SelectField label="Show" hideLabel options={lists} value={list} onChange={setList} />}
    >
      <PagedList pages={pages} empty={dead ? "Nothing has failed." : "Nothing is waiting to be sent."}>
        {tasks => (
          <Table label="Deliveries">
            <thead>
              <tr>
                <th>What</th>
                {!provider && <th>Business</th>}
                <th class="wide-only">Created</th>
                <th>Last error</th>
                <th class="owner-actions">{dead ? "Actions" : "Next attempt"}</th>
              </tr>
            </thead>
            <tbody>
              {tasks.map(task => (
                <TaskRow key={task.id} task={task} showBusiness={!provider} />
              ))}
            </tbody>
          </Table>
        )}
      </PagedList>
    </Section>
  );
}

// Payments that need a person: of one provider, or for operators of all.
import { read, write } from "@/api/client";
import { useZone } from "@/api/provider";
import { usePages } from "@/api/query";
import type { Schemas } from "@/api/types";
import { formatTime } from "@/lib/dates";
import { money } from "@/lib/money";
import { Section } from "@/owner/parts/section";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { PagedList, Table } from "@/ui/page";

type Payment = Schemas["Payment"] & { business?: string };
type Step = Schemas["PayStep"];

const stepNames: Record<Step["kind"], string> = {
  authorize: "Authorisation",
  capture: "Charge",
  void: "Release",
  refund: "Refund",
};

function PaymentRow({ payment, step, showBusiness }: { payment: Payment; step: Step; showBusiness: boolean }) {
  const zone = useZone();
  const { id, way, kind, provider, about } = payment;
  const what = `${stepNames[step.kind]} of ${money(step.amount_minor, payment.currency)}`;
  const resolve = (by_hand: boolean) => async () => {
    const question = by_hand
      ? {
          title: `${what}: settled by hand?`,
          text: "This only records it. No money is moved.",
          button: "Record as settled",
        }
      : { title: `${what}: try again?`, button: "Try it again" };
    if (await confirm(question))
      await write("post", "/v1/payments/{id}/resolve", { id }, { step: step.number, by_hand });
  };
  return (
    <tr>
      <th scope="row">
        {kind === "reservation" ? <a href={`/staff/${provider}/bookings/${about}`}>{what}</a> : what}
        <small> {kind === "wallet" ? "(top-up)" : kind === "order" ? `(order, ${way})` : `(${way})`}</small>
      </th>
      {showBusiness && <td>{payment.business ?? "None"}</td>}
      <td>{formatTime(step.since_at, zone)}</td>
      <td>
        {step.problem ?? (way === "desk" ? "The desk has to hand it over." : "No answer yet. It is still being tried.")}
      </td>
      <td class="owner-actions">
        {way !== "desk" && (
          <ActionButton class="small" onClick={resolve(false)}>
            Retry
          </ActionButton>
        )}
        {(way === "desk" || step.result === "refused") && (
          <ActionButton class="small" onClick={resolve(true)}>
            Settled by hand
          </ActionButton>
        )}
      </td>
    </tr>
  );
}

export function StuckPayments({ provider }: { provider?: string }) {
  const pages = usePages<Payment>(
    async page_token => {
      const page = await read("/v1/payments", {
        provider,
        stuck: true,
        page_size: 50,
        page_token,
        expand: provider ? undefined : ["provider"],
      });
      const nameOf = (id = "") => page.expanded?.providers?.[id]?.name;
      return { ...page, rows: page.payments.map(payment => ({ ...payment, business: nameOf(payment.provider) })) };
    },
    [provider],
    { refreshMs: 60_000 },
  );
  return (
    <Section title="Stuck payments">
      <PagedList pages={pages} empty="No payment needs attention.">
        {payments => (
          <Table label="Payments">
            <thead>
              <tr>
                <th>What</th>
                {!provider && <th>Business</th>}
                <th>Since</th>
                <th>Problem</th>
                <th class="owner-actions">Actions</th>
              </tr>
            </thead>
            <tbody>
              {payments.map(
                payment =>
                  payment.step && (
                    <PaymentRow key={payment.id} payment={payment} step={payment.step} showBusiness={!provider} />
                  ),
              )}
            </tbody>
          </Table>
        )}
      </PagedList>
    </Section>
  );
}

// Ending a booking, a hold, a request or a place on the waiting list.
import { useState } from "preact/hooks";
import { ask, write } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, ErrorMessage, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Loaded } from "@/ui/page";
import { SeparateBookings } from "../joint/successors";
import { paidOf, refundText, useBills } from "../payment/bills";
import type { Expanded } from "../shared/items";
import { Amount } from "../shared/price-lines";
import { answerOf } from "../shared/quote";
import { hasAnswer, stageOf } from "./stage";

interface Props {
  booking: Reservation;
  expanded: Expanded;
}

function CancelDialog({ booking, expanded, onClose }: Props & { onClose: () => void }) {
  const { id, fee_minor: earlier = 0 } = booking;
  const withoutFee = earlier > 0 ? t("Cancel at no further charge") : t("Cancel free of charge");
  const answer = useQuery(() => answerOf(ask("/v1/reservations/{id}/cancel/quote", { id }, {})), [id]);
  const bills = useBills(id).data ?? [];
  const paid = bills.reduce((sum, bill) => sum + paidOf(bill), 0);
  const cancel = async (expected_fee_minor: number) => {
    await write("post", "/v1/reservations/{id}/cancel", { id }, { expected_fee_minor });
    onClose();
  };
  return (
    <Dialog title={t("Cancel this booking?")} onClose={onClose}>
      <Loaded query={answer}>
        {({ quote, refusal }) => {
          if (!quote) return <ErrorMessage error={refusal} />;
          const { fee_minor: fee, due_minor: due = 0, currency } = quote;
          const refund = refundText(quote, bills, fee + earlier);
          return (
            <Form
              danger
              onSubmit={() => cancel(fee)}
              submit={fee > 0 ? t("Cancel for a fee of {fee}", { fee: money(fee, currency) }) : withoutFee}
              buttons={
                <button type="button" onClick={onClose}>
                  {t("Keep the booking")}
                </button>
              }
            >
              <dl class="stack tight">
                {paid > 0 && <Amount label={t("Paid")} amount={money(paid, currency)} />}
                <Amount label={t("Cancellation fee")} amount={money(fee, currency)} />
                {earlier > 0 && <Amount label={t("Fees for earlier changes")} amount={money(earlier, currency)} />}
                {due > 0 && <Amount label={t("Left to pay afterwards")} amount={money(due, currency)} />}
              </dl>
              {booking.providers && fee > 0 && quote.due_minor === undefined && (
                <p>{t("Each business keeps its own fee, so one may refund you while you still owe another.")}</p>
              )}
              {refund && <strong>{refund}</strong>}
              {booking.withdrawn && <SeparateBookings booking={booking} expanded={expanded} />}
            </Form>
          );
        }}
      </Loaded>
    </Dialog>
  );
}

export function CancelButton({ booking, expanded }: Props) {
  const [isOpen, setOpen] = useState(false);
  const stage = stageOf(booking);
  if (stage === "confirmed")
    return (
      <>
        <button class="danger" onClick={() => setOpen(true)}>
          {t("Cancel booking")}
        </button>
        {isOpen && <CancelDialog booking={booking} expanded={expanded} onClose={() => setOpen(false)} />}
      </>
    );
  if (stage !== "held" && stage !== "requested" && stage !== "waiting") return null;
  const texts = {
    held: booking.replaces || hasAnswer(booking, "offered") ? t("Withdraw the request") : t("Give up this booking"),
    requested: t("Withdraw the request"),
    waiting: t("Leave the waiting list"),
  };
  const release = async () => {
    const text = t("This costs nothing, but somebody else may then take your place.");
    if (await confirm({ title: texts[stage], text, button: texts[stage], danger: true }))
      await write("post", "/v1/reservations/{id}/release", { id: booking.id }, {});
  };
  return (
    <ActionButton class="danger" onClick={release}>
      {texts[stage]}
    </ActionButton>
  );
}

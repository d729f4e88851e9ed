// The dialogs in which the desk approves a change, offers another price, declines a request or releases a hold.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useSeesMoney } from "@/api/role";
import { dotted } from "@/guest/shared/items";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { periodNoun } from "@/owner/parts/words";
import { Form } from "@/ui/action";
import { Checkbox, MoneyField, TextField } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { periodText, type Item } from "../shared/bookings";
import type { TaskProps } from "./check-out";
import { Replaced } from "./replaced";

export function useReason() {
  const [text, setText] = useState("");
  const reasonField = (
    <TextField label={t("Reason for the guest (optional)")} rows={2} maxLength={250} value={text} onChange={setText} />
  );
  return { reason: text.trim() || undefined, reasonField };
}

/** What an approval grants. */
function useGrants({ replaced }: TaskProps["booking"]) {
  const [waive, setWaive] = useState(false);
  const waiverField = useSeesMoney() && !!replaced?.fee_minor && (
    <>
      <Checkbox label={t("Waive the fee")} value={waive} onChange={setWaive} />
      <p class="muted">{t("Without the fee, the guest can then cancel on the terms of the new date.")}</p>
    </>
  );
  return { grants: { waive_fee: waive || undefined }, waiverField };
}

export async function approve(
  { id, version, name }: TaskProps["booking"],
  grants?: ReturnType<typeof useGrants>["grants"],
) {
  await write("post", "/v1/reservations/{id}/decide", { id }, { decision: "approve", version, ...grants });
  toast(t("The request of {name} is approved.", { name }));
}

export function ApproveChange({ booking, onClose }: TaskProps) {
  const { grants, waiverField } = useGrants(booking);
  return (
    <Form onSubmit={() => approve(booking, grants).then(onClose)} submit={t("Approve the request")}>
      <Replaced request={booking} />
      {waiverField}
    </Form>
  );
}

export function OfferPrice({ booking, onClose }: TaskProps) {
  const { id, version, name, own, offers, currency } = booking;
  const { zone } = useProvider();
  const { reason, reasonField } = useReason();
  const { grants, waiverField } = useGrants(booking);
  const [typed, setTyped] = useState<Partial<Record<number, number>>>({});
  const prices = own.flatMap(({ number = 0 }) =>
    typed[number] === undefined ? [] : { number, agreed_price_minor: typed[number] },
  );
  const send = async () => {
    await write(
      "post",
      "/v1/reservations/{id}/decide",
      { id },
      { decision: "approve", version, reason, prices, ...grants },
    );
    toast(t("Your offer is sent to {name}.", { name }));
    onClose();
  };
  const field = ({ number = 0, ...item }: Item) => {
    const offer = offers[item.offer];
    return (
      offer && (
        <MoneyField
          key={number}
          label={t("Agreed price per {noun}", periodNoun(offer))}
          hint={dotted(`${item.quantity ?? 1} × ${offer.name}`, periodText(item, zone, offer))}
          currency={currency}
          value={typed[number]}
          onChange={price => setTyped({ ...typed, [number]: price })}
        />
      )
    );
  };
  return (
    <Form onSubmit={send} submit={t("Send the offer")} disabled={prices.length === 0}>
      <p>
        {t("The request is for {price}. The guest accepts your price or withdraws.", {
          price: money(booking.total_minor, currency),
        })}
      </p>
      <Replaced request={booking} />
      {own.map(field)}
      {waiverField}
      {reasonField}
    </Form>
  );
}

export function Decline({ booking: { id, version, name }, onClose }: TaskProps) {
  const { reason, reasonField } = useReason();
  const decline = async () => {
    await write("post", "/v1/reservations/{id}/decide", { id }, { decision: "decline", version, reason });
    toast(t("The request of {name} is declined.", { name }));
    onClose();
  };
  return (
    <Form onSubmit={decline} submit={t("Decline the request")} danger>
      {reasonField}
    </Form>
  );
}

export function Release({ booking: { id, version }, onClose }: TaskProps) {
  const { reason, reasonField } = useReason();
  const release = () => write("post", "/v1/reservations/{id}/release", { id }, { version, reason }).then(onClose);
  return (
    <Form onSubmit={release} submit={t("Release the hold")} danger>
      {reasonField}
    </Form>
  );
}

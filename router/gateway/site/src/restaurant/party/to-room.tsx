// Puts what a party owes on the bill of a guest who stays in the hotel.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readBookings, unitsText } from "@/desk/shared/bookings";
import { dotted } from "@/guest/shared/items";
import { addDays, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { useDebounced } from "@/lib/timers";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { RadioGroup, TextField } from "@/ui/fields";
import { explain } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { dueOf, type Bill } from "./bills";

const OVERDUE_DAYS = 14;

interface Props {
  bills: Bill[];
  currency: string;
  onPaid: () => Promise<void>;
  onClose: () => void;
}

export function ToRoom({ bills, currency, onPaid, onClose }: Props) {
  const { id: provider, zone } = useProvider();
  const [text, setText] = useState("");
  const [chosen, setChosen] = useState("");
  const find = useDebounced(text.trim(), 200);
  const query = useQuery(async () => {
    const days = { first_day: addDays(today(zone), -OVERDUE_DAYS), last_day: today(zone) };
    const present = find ? await readBookings(provider, { find, stage: "checked_in", ...days }) : [];
    return present.filter(({ own, offers }) => own.some(item => offers[item.offer]?.kind === "room"));
  }, [provider, find]);
  const stays = query.data ?? [];
  const stay = stays.length === 1 ? stays[0] : stays.find(({ id }) => id === chosen);
  const amount = money(dueOf(bills), currency);
  const move = async () => {
    if (!stay) return;
    for (const { bill } of bills)
      await write(
        "post",
        "/v1/bills/{about}/transfer",
        { about: stay.id },
        { source: "bill", target: bill.about, provider },
      );
    toast(t("{amount} is on the bill of {name}.", { amount, name: stay.name }));
    onClose();
    await onPaid().catch((error: unknown) => toast(explain(error), { danger: true }));
  };
  return (
    <Dialog title={t("Put on a room's bill")} onClose={onClose}>
      <Form onSubmit={move} submit={t("Put {amount} on the bill", { amount })} disabled={!stay || find !== text.trim()}>
        <TextField label={t("Room or name")} type="search" maxLength={60} value={text} onChange={setText} />
        {stays.length > 0 && (
          <RadioGroup<string>
            label={t("In house")}
            options={stays.map(one => [one.id, dotted(unitsText(one), one.name)] as const)}
            value={stay?.id}
            onChange={setChosen}
          />
        )}
        {find && query.data?.length === 0 && <p class="muted">{t("Nobody was found.")}</p>}
        <ErrorMessage error={query.error} />
      </Form>
    </Dialog>
  );
}

// The days and times for which the kitchen takes orders.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { addDays, dayOf, daysBetween, formatClock, formatShortDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { SelectField } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import type { Menu } from "./menu";

interface Props {
  /** Absent: as soon as possible. */
  wanted: string | undefined;
  onChoose: (wanted: string | undefined) => void;
  onClose: () => void;
}

function TimeForm({ now, wanted, onChoose, onClose }: Props & { now: Menu }) {
  const { id, zone } = useProvider();
  const days = Array.from({ length: daysBetween(now.day, now.last_day) + 1 }, (_, index) => addDays(now.day, index));
  const start = wanted ?? now.opens_at;
  const isToday = !start || now.times?.includes(start);
  const [day, setDay] = useState((!isToday && days.find(one => one === dayOf(start, zone))) || now.day);
  const [time, setTime] = useState(wanted ?? "");
  const menu = useQuery(
    async () => (day === now.day ? now : read("/v1/providers/{id}/menu", { id, day, page_size: 1 })),
    [day],
  );
  const times = (menu.data?.times ?? []).map((at): [string, string] => [at, formatClock(at, zone)]);
  if (day === now.day && now.open) times.unshift(["", t("As soon as possible")]);
  const selected = (times.find(([at]) => at === time) ?? times[0])?.[0];
  const choose = () => {
    onChoose(selected || undefined);
    onClose();
  };
  return (
    <Form onSubmit={choose} submit={t("Use this time")} disabled={menu.loading || selected === undefined}>
      <SelectField
        label={t("Day")}
        value={day}
        options={days.map(one => [one, formatShortDay(one)])}
        onChange={setDay}
      />
      <Loaded query={menu}>
        {() =>
          times.length > 0 ? (
            <SelectField label={t("Time")} value={selected} options={times} onChange={setTime} />
          ) : (
            <p class="notice">{t("There is no time left to order for on this day.")}</p>
          )
        }
      </Loaded>
    </Form>
  );
}

export function TimeDialog(props: Props) {
  const { id } = useProvider();
  const now = useQuery(() => read("/v1/providers/{id}/menu", { id, page_size: 1 }), [id]);
  return (
    <Dialog title={t("When would you like your order?")} onClose={props.onClose}>
      <Loaded query={now}>{menu => <TimeForm now={menu} {...props} />}</Loaded>
    </Dialog>
  );
}

// Changes an order's dishes on the menu. The guest and the desk both see the new total before it counts.
import { write } from "@/api/client";
import type { Order } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Loaded } from "@/ui/page";
import { addLine, requestLines, useBasket, useQuote, type Line, type Quote } from "../menu/basket";
import { useMenu } from "../menu/menu";
import { Ordering } from "../menu/ordering";
import { lineName } from "./lines";

function differenceText({ difference_minor = 0, currency }: Quote): string {
  if (difference_minor === 0) return t("The total stays the same.");
  const amount = money(Math.abs(difference_minor), currency);
  return difference_minor > 0
    ? t("{amount} more than before.", { amount })
    : t("{amount} less than before.", { amount });
}

/** Give it the order's version as its key. */
export function ChangeOrder({ order, onDone }: { order: Order; onDone: () => void }) {
  const present = order.lines.map((line): Line => ({ ...line, name: lineName(line) })).reduce(addLine, []);
  const state = useBasket(`change:${order.id}:${order.version}`, { lines: present });
  const isForLater = Date.parse(order.wanted_at ?? "") > Date.now();
  const menu = useMenu(order.provider, isForLater ? order.wanted_at : undefined);
  const lines = requestLines(state.basket.lines);
  const quote = useQuote({ provider: order.provider, order: order.id, lines });
  const { data } = quote;
  const save = async (total_minor: number) => {
    await write("put", "/v1/orders/{id}/lines", { id: order.id }, { version: order.version, lines, total_minor });
    onDone();
  };
  const next = data && (
    <Form
      onSubmit={() => save(data.total_minor)}
      submit={t("Change the order to {total}", { total: money(data.total_minor, data.currency) })}
      disabled={quote.loading || !data.orderable}
    >
      <p>{differenceText(data)}</p>
    </Form>
  );
  return <Loaded query={menu}>{loaded => <Ordering menu={loaded} {...{ state, quote, next }} />}</Loaded>;
}

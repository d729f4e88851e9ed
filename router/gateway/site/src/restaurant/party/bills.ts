// What a party owes: the bill of its table and those of its orders.
import { isRefusal, readAll, write } from "@/api/client";
import type { Order } from "@/api/types";
import { lineText } from "@/desk/money/bill-lines";
import { readBill } from "@/desk/money/folio";
import { readBooking, type Booking } from "@/desk/shared/bookings";
import { t } from "@/lib/i18n";
import { toast } from "@/ui/toast";

export type Bill = Awaited<ReturnType<typeof readBill>>;

export interface PartyBills {
  booking: Booking;
  table: Bill;
  /** The oldest first. */
  orders: (Bill & { order: Order })[];
}

export async function readPartyBills(id: string, provider: string): Promise<PartyBills> {
  const [booking, table, placed] = await Promise.all([
    readBooking(id, provider),
    readBill(id, provider),
    readAll("/v1/orders", { provider, party: id }, page => page.orders),
  ]);
  const orders = await Promise.all(
    placed
      .toSorted((a, b) => Date.parse(a.created_at) - Date.parse(b.created_at))
      .map(async order => ({ order, ...(await readBill(order.id, provider)) })),
  );
  return { booking, table, orders };
}

export const unpaidBills = ({ table, orders }: PartyBills) => [...orders, table].filter(({ bill }) => bill.due_minor);

/** The server has a balance for each bill, and none for the party. */
export const dueOf = (bills: Bill[]) => bills.reduce((sum, { bill }) => sum + (bill.due_minor ?? 0), 0);

/** A deposit can be deducted only once it is paid. */
export const owesDeposit = ({ bill }: Bill) =>
  Boolean(bill.due_minor) && bill.paid_minor < (bill.deductible_minor ?? 0);

export const paidDeposit = (table: Bill) =>
  owesDeposit(table) ? 0 : Math.min(table.bill.deductible_minor ?? 0, table.bill.paid_minor);

/** The last order takes all that is left of it, so that the server gives back what the meal did not use up. */
export async function deductDeposit({ booking, table, orders }: PartyBills, provider: string) {
  const unpaid = orders.filter(({ order, bill }) => order.state !== "placed" && bill.due_minor);
  const last = orders.some(({ order }) => order.state === "placed") ? undefined : unpaid.at(-1);
  let left = paidDeposit(table);
  for (const one of unpaid) {
    if (left <= 0) return;
    const amount_minor = one === last ? undefined : Math.min(left, one.bill.due_minor ?? 0);
    const request = { source: "deposit", target: one.order.id, amount_minor, provider } as const;
    left -= (await write("post", "/v1/bills/{about}/transfer", { about: booking.id }, request)).amount_minor;
  }
}

/** Finishes a seated party, unless the server finds that it still owes something. */
export async function freeTableIfPaid({ id, name, stage }: Booking) {
  if (stage !== "checked_in") return;
  try {
    const { version } = await write("post", "/v1/reservations/{id}/check-out", { id }, { if_paid: true });
    const undo = () => write("post", "/v1/reservations/{id}/undo", { id }, { version });
    toast(t("{name} has paid, and the table is free.", { name }), { undo });
  } catch (error) {
    if (!isRefusal(error, "NOT_PAID")) throw error;
  }
}

/** What one diner can choose to pay: one portion of a dish, or another line. */
export interface Share {
  key: string;
  text: string;
  about: string;
  line: NonNullable<Bill["lines"]>[number];
  amount_minor: number;
}

const PORTIONS_MAX = 20;

export const sharesOf = (bills: Bill[]): Share[] =>
  bills.flatMap(({ bill: { about }, lines = [] }) =>
    lines.flatMap(line => {
      const { number, quantity, due_minor: due } = line;
      if (due === 0) return [];
      const isSplit = quantity > 1 && quantity <= PORTIONS_MAX;
      const each = isSplit ? Math.ceil(line.amount_minor / quantity) : due;
      return Array.from({ length: Math.ceil(due / each) }, (_, index) => ({
        key: `${about} ${number} ${due} ${index}`, // a colleague's payment of the line clears its choice
        text: lineText(isSplit ? { ...line, quantity: 1 } : line),
        about,
        line,
        amount_minor: Math.min(each, due - index * each),
      }));
    }),
  );

/**
 * Divides an amount among the shares, in their order. The lines that it pays in full become one payment for each bill
 * and payer. A part of a line is a payment of its own, because a payment names no amount for each of its lines.
 */
export function paymentsFor(shares: Share[], amount_minor: number) {
  const byLine = new Map<Share["line"], { about: string; minor: number }>();
  let left = amount_minor;
  for (const { about, line, amount_minor: share } of shares) {
    const minor = Math.min(share, left);
    if (minor > 0) byLine.set(line, { about, minor: minor + (byLine.get(line)?.minor ?? 0) });
    left -= minor;
  }
  const payments = new Map<string, { about: string; amount_minor: number; bill_lines: number[] }>();
  for (const [line, { about, minor }] of byLine) {
    const key = `${about} ${line.payer_id} ${minor < line.due_minor ? line.number : ""}`;
    const { amount_minor: before = 0, bill_lines = [] } = payments.get(key) ?? {};
    payments.set(key, { about, amount_minor: before + minor, bill_lines: [...bill_lines, line.number] });
  }
  return [...payments.values()];
}

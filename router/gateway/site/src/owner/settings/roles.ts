// The roles that an owner can give, in the words of their trade.
import { roleFields, roleOf, type Role } from "@/api/role";
import type { Provider, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";

type Member = Pick<Schemas["Member"], "role" | "job" | "without_money">;

export type Position = Role | "without_money";

export const positionOf = (member: Member): Position =>
  member.without_money && !member.job ? "without_money" : roleOf(member);

export const positionFields = (position: Position): Member =>
  position === "without_money" ? { role: "staff", without_money: true } : roleFields(position);

/** The positions of the provider's trade, and `held` in any case. */
export function positionsAt({ kind, menu }: Provider, held?: Position) {
  const cooks = kind === "restaurant" || menu !== undefined;
  const all: [position: Position, name: string, rights: string, isOffered: boolean][] = [
    [
      "staff",
      t("Front desk"),
      cooks ? t("Bookings, orders, payments and reports.") : t("Bookings, payments and reports."),
      true,
    ],
    ["without_money", t("Bookings only"), t("Makes and changes bookings. No bills, payments or reports."), true],
    ["waiter", t("Waiter"), t("Tables, bookings, orders and payments. No reports."), cooks || kind === "hotel"],
    ["housekeeper", t("Housekeeper"), t("Which rooms need cleaning. No names, money or reports."), kind === "hotel"],
    ["kitchen", t("Kitchen"), t("Orders and sold-out dishes. No money."), cooks],
    ["courier", t("Courier"), t("Claims and delivers orders."), cooks],
    ["owner", t("Owner"), t("Everything, including prices, settings and staff."), true],
  ];
  return all.filter(([position, , , isOffered]) => isOffered || position === held);
}

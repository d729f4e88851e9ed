// Which staff pages each role has in each trade. The first one is where it lands.
import { isVenue } from "@/api/provider";
import type { Membership, Role } from "@/api/role";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import type { Trades } from "@/restaurant/trades";

export const pageNames = ({ kind }: Provider) => ({
  diary: t("Diary"),
  today: t("Today"),
  messages: t("Inbox"),
  plan: kind === "hotel" ? t("Room plan") : t("Plan"),
  tables: t("Tables"),
  kitchen: t("Kitchen"),
  dishes: t("Dishes"),
  orders: t("Orders"),
  deliveries: t("Deliveries"),
  bookings: t("Bookings"),
  housekeeping: t("Housekeeping"),
  rates: t("Rates"),
  members: t("Members"),
  unpaid: t("Unpaid bills"),
  invoices: t("Invoices"),
  till: t("Till"),
  reports: t("Reports"),
  calendars: t("Calendars"),
  settings: t("Settings"),
});

export type StaffPage = keyof ReturnType<typeof pageNames>;

export interface StaffPages {
  main: StaffPage[];
  more: StaffPage[];
}

const when = (shown: boolean | undefined, ...pages: StaffPage[]) => (shown ? pages : []);

function pagesOfRole(provider: Provider, role: Role, trades: Trades | undefined): StaffPages {
  if (role === "housekeeper") return { main: ["housekeeping"], more: [] };
  if (role === "courier") return { main: ["deliveries"], more: [] };
  if (role === "kitchen") return { main: ["kitchen", "dishes", "orders", "deliveries"], more: [] };
  const { kind } = provider;
  const restaurant = kind === "restaurant";
  // A restaurant that sells nothing yet has all its pages.
  const tables = trades?.tables || (restaurant && !trades?.dishes);
  const dishes = trades?.dishes || (restaurant && !trades?.tables);
  const dining = [...when(tables, "tables"), ...when(dishes, "kitchen", "orders")];
  const own: StaffPage[] =
    restaurant || role === "waiter"
      ? [...dining, ...when(tables || !restaurant, "bookings"), ...when(dishes && role === "waiter", "dishes")]
      : isVenue(provider)
        ? ["diary", "bookings", ...when(kind !== "band" && kind !== "conference_hall", "members")]
        : ["today", "plan", "bookings", "rates"];
  const main = own.toSpliced(1, 0, "messages");
  const all: StaffPage[] = [
    ...when(!restaurant, "today", ...when(kind !== "band" && kind !== "sports_club", "plan"), "rates"),
    ...when(kind === "hotel", "housekeeping"),
    ...when(kind === "conference_hall", "members"),
    ...dining,
    ...when(dishes, "dishes", "deliveries"),
    "bookings",
    "unpaid",
    "invoices",
    "till",
    "reports",
    ...when(role === "staff" || restaurant, "calendars"), // other owners have them in the settings
  ];
  return { main, more: role === "waiter" ? [] : all.filter(page => !main.includes(page)) };
}

/** A final slash stands for one record's page. */
const moneyPages = [
  "kitchen",
  "dishes",
  "orders",
  "deliveries",
  "tables/",
  "rates",
  "unpaid",
  "invoices",
  "till",
  "reports",
];

const isOpenTo = ({ seesMoney }: Membership, path: string) =>
  seesMoney || !moneyPages.some(page => path.startsWith(page));

export function staffPages(provider: Provider, member: Membership, trades: Trades | undefined): StaffPages {
  const { main, more } = pagesOfRole(provider, member.role, trades);
  return { main: main.filter(page => isOpenTo(member, page)), more: more.filter(page => isOpenTo(member, page)) };
}

/** What a role reaches through links, besides the pages of its menu. A final slash stands for one record's page. */
const linkedPages: Partial<Record<Role, string[]>> = { courier: ["orders/"], kitchen: ["messages/"], waiter: ["new"] };

/** `path` is the address below /staff/PROVIDER/. */
export function hasPage(provider: Provider, member: Membership, path: string): boolean {
  const { role } = member;
  if (!isOpenTo(member, path)) return false;
  if (role === "owner" || role === "staff") return true;
  const { main } = pagesOfRole(provider, role, { tables: true, dishes: true });
  return [...main, ...(linkedPages[role] ?? [])].some(page => path.startsWith(page));
}

import { route, type Route } from "@/app/routing";

const search = () => import("./search/search");
const booking = route("/bookings/:id", () => import("./bookings/booking"));
const login = true;

export const guestRoutes: Route[] = [
  route("/", search),
  route("/search", search),
  route("/search/event", () => import("./joint/finder")),
  route("/bookings", () => import("./bookings/list"), { login }),
  booking,
  route("/receipts/:about", () => import("./documents/receipts")),
  route("/invoices", () => import("./documents/invoices"), { login }),
  route("/invoices/:provider/:number", () => import("./documents/invoice-page"), { login }),
  route("/messages", () => import("./messages/inbox"), { login }),
  route("/messages/new", () => import("./messages/compose"), { login }),
  route("/messages/:id", () => import("./messages/conversation"), { login }),
];

/** Below /PROVIDER and /embed/PROVIDER. Only addresses below /embed may be framed, so a booking has one there too. */
export const guestBusinessRoutes: Route[] = [
  route("/", () => import("./business/business")),
  route("/book", () => import("./checkout/checkout")),
  route("/legal", () => import("./privacy/legal")),
  booking,
];

/** Below /staff/PROVIDER. */
export const guestStaffRoutes: Route[] = [route("/messages/:id", () => import("./messages/conversation"))];

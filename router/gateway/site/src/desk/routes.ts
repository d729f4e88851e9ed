import { route, type Route } from "@/app/routing";

/** Below /staff/PROVIDER. */
export const deskStaffRoutes: Route[] = [
  route("/today", () => import("./today/today")),
  route("/diary", () => import("./diary/diary")),
  route("/messages", () => import("./inbox/inbox-page")),
  route("/plan", () => import("./plan/plan")),
  route("/bookings", () => import("./bookings/bookings")),
  route("/bookings/:id", () => import("./booking/booking")),
  route("/bookings/:id/registration", () => import("./booking/registration")),
  route("/extras", () => import("./today/extras")),
  route("/invoices", () => import("./money/invoices-page")),
  route("/unpaid", () => import("./money/owing-page")),
  route("/new", () => import("./new/new-booking")),
  route("/housekeeping", () => import("./housekeeping/housekeeping")),
  route("/till", () => import("./money/till")),
  route("/rates", () => import("./rates/rates")),
  route("/reports", () => import("./reports/reports")),
];

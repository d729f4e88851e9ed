import { route, type Route } from "@/app/routing";

/** Below /staff/PROVIDER. */
export const deskStaffRoutes: Route[] = [
  route("/today", () => import("./today/today")),
  route("/diary", () => import("./diary/diary")),
  route("/plan", () => import("./plan/plan")),
  route("/bookings", () => import("./bookings/bookings")),
  route("/bookings/:id", () => import("./booking/booking")),
  route("/new", () => import("./new/new-booking")),
  route("/housekeeping", () => import("./housekeeping/housekeeping")),
  route("/till", () => import("./money/till")),
  route("/rates", () => import("./rates/rates")),
  route("/reports", () => import("./reports/reports")),
];

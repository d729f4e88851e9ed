import { route, type Route } from "@/app/routing";

export const ownerRoutes: Route[] = [
  route("/business", () => import("./businesses"), { login: true }),
  route("/setup", () => import("./setup/start")),
  route("/setup/:id", () => import("./setup/wizard"), { login: true }),
];

/** Below /staff/PROVIDER. */
export const ownerStaffRoutes: Route[] = [
  route("/members", () => import("./members/members")),
  route("/settings", () => import("./settings/overview")),
  route("/settings/details", () => import("./settings/details")),
  route("/settings/photos", () => import("./photos/photos-page")),
  route("/settings/legal", () => import("./privacy/legal-page")),
  route("/settings/guest-data", () => import("./privacy/guest-data")),
  route("/settings/hours", () => import("./hours/hours-page")),
  route("/settings/offers", () => import("./offers/list-page")),
  route("/settings/offers/:id", () => import("./offers/offer-page")),
  route("/settings/promotions", () => import("./settings/promotions")),
  route("/settings/invoices", () => import("./settings/invoices")),
  route("/settings/payments", () => import("./settings/payments")),
  route("/settings/staff", () => import("./settings/staff")),
  route("/settings/changes", () => import("./changes/changes-page")),
  route("/settings/website", () => import("./settings/website")),
  route("/settings/import", () => import("./import/import")),
  route("/settings/webhooks", () => import("./settings/webhooks")),
  route("/settings/calendars", () => import("./calendars/settings")),
  route("/calendars", () => import("./calendars/desk")),
];

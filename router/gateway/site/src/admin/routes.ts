import { route, type Route } from "@/app/routing";

export const adminRoutes: Route[] = [
  route("/admin", () => import("./accounts"), { login: true }),
  route("/admin/businesses", () => import("./applications"), { login: true }),
  route("/admin/problems", () => import("./problems"), { login: true }),
  route("/admin/cluster", () => import("./cluster"), { login: true }),
  route("/admin/live", () => import("./live/live-page"), { login: true }),
];

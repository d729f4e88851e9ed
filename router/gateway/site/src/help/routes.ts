import { route, type Route } from "@/app/routing";

export const helpRoutes: Route[] = [
  route("/help", () => import("./open")),
  route("/help/:name", () => import("./open")),
];

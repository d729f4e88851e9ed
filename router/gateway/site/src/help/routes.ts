import { route, type Route } from "@/app/routing";

export const helpRoutes: Route[] = [
  route("/help", () => import("./contents")),
  route("/help/:name", () => import("./topic-page")),
];

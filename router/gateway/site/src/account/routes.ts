import { route, type Route } from "@/app/routing";

export const accountRoutes: Route[] = [route("/login", () => import("./login"))];

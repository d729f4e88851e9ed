import { route, type Route } from "@/app/routing";

export const accountRoutes: Route[] = [
  route("/login", () => import("./login")),
  route("/register", () => import("./register")),
  route("/reset", () => import("./reset")),
  route("/account", () => import("./account"), { login: true }),
  route("/wallet", () => import("./wallet"), { login: true }),
];

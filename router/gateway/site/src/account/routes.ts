import { route, type Route } from "@/app/routing";

export const accountRoutes: Route[] = [
  route("/login", () => import("./login")),
  route("/login/return", () => import("./identity-return")),
  route("/register", () => import("./register")),
  route("/reset", () => import("./reset")),
  route("/account", () => import("./account"), { login: true }),
  route("/account/confirm", () => import("./mail-link")),
  route("/account/join", () => import("./mail-link")),
  route("/wallet", () => import("./wallet"), { login: true }),
];

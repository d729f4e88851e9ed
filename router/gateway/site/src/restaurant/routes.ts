import { route, type Route } from "@/app/routing";

export const restaurantRoutes: Route[] = [
  route("/orders/:id", () => import("./order/order-page")),
  route("/orders/:id/change", () => import("./order/change-page")),
  route("/courier", () => import("./deliveries/courier-page"), { login: true }),
];

/** Below /PROVIDER and /embed/PROVIDER. */
export const restaurantBusinessRoutes: Route[] = [
  route("/table", () => import("./table/table-page")),
  route("/menu", () => import("./menu/menu-page")),
  route("/menu/checkout", () => import("./menu/checkout-page")),
];

/** Below /staff/PROVIDER. */
export const restaurantStaffRoutes: Route[] = [
  route("/tables", () => import("./floor/tables-page")),
  route("/tables/:id", () => import("./party/party-page")),
  route("/kitchen", () => import("./kitchen/kitchen-page")),
  route("/dishes", () => import("./kitchen/dishes-page")),
  route("/orders", () => import("./orders/orders-page")),
  route("/orders/new", () => import("./orders/new-order-page")),
  route("/orders/:id", () => import("./orders/order-page")),
  route("/deliveries", () => import("./deliveries/deliveries-page")),
  route("/settings/menu", () => import("./settings/menu-page")),
  route("/settings/tables", () => import("./settings/tables-page")),
  route("/settings/delivery", () => import("./settings/delivery-page")),
];

// The site's addresses. A new first segment must also be in the marker of index.html, and be a reserved short name.
import { accountRoutes } from "@/account/routes";
import { adminRoutes } from "@/admin/routes";
import { deskStaffRoutes } from "@/desk/routes";
import { guestBusinessRoutes, guestRoutes, guestStaffRoutes } from "@/guest/routes";
import { helpRoutes } from "@/help/routes";
import { ownerRoutes, ownerStaffRoutes } from "@/owner/routes";
import { restaurantBusinessRoutes, restaurantRoutes, restaurantStaffRoutes } from "@/restaurant/routes";
import { route, type Route } from "./routing";

/** Below /PROVIDER and /embed/PROVIDER. */
export const businessRoutes: Route[] = [...guestBusinessRoutes, ...restaurantBusinessRoutes];

/** Below /staff/PROVIDER. */
export const staffRoutes: Route[] = [
  ...deskStaffRoutes,
  ...restaurantStaffRoutes,
  ...ownerStaffRoutes,
  ...guestStaffRoutes,
];

export const routes: Route[] = [
  ...guestRoutes,
  ...restaurantRoutes,
  ...accountRoutes,
  ...ownerRoutes,
  ...adminRoutes,
  ...helpRoutes,
  route("/staff/:name/:rest*", () => import("./staff-frame"), { login: true }),
  route("/embed/:name/:rest*", () => import("./business-frame")),
  route("/:name/:rest*", () => import("./business-frame")),
];

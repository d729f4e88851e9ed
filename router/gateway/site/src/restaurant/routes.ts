import type { Route } from "@/app/routing";

export const restaurantRoutes: Route[] = [];

/** Below /PROVIDER and /embed/PROVIDER. */
export const restaurantBusinessRoutes: Route[] = [];

/** Below /staff/PROVIDER. */
export const restaurantStaffRoutes: Route[] = [];

import type { Route } from "@/app/routing";

export const ownerRoutes: Route[] = [];

/** Below /staff/PROVIDER. */
export const ownerStaffRoutes: Route[] = [];

import type { Route } from "@/app/routing";

/** Below /staff/PROVIDER. */
export const deskStaffRoutes: Route[] = [];

import type { Route } from "@/app/routing";

export const guestRoutes: Route[] = [];

/** Below /PROVIDER and /embed/PROVIDER. */
export const guestBusinessRoutes: Route[] = [];

import type { Route } from "@/app/routing";

export const adminRoutes: Route[] = [];

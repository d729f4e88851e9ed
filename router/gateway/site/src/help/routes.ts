import type { Route } from "@/app/routing";

export const helpRoutes: Route[] = [];

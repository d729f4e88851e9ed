// Route tables. A page's code is downloaded when it is first shown.
import type { ComponentChildren, ComponentType } from "preact";
import { useEffect, useState } from "preact/hooks";
import { exec, useLocation } from "preact-iso/router";
import { loginUrl, useSession } from "@/api/session";
import { useNavigate } from "@/lib/address";
import { loadPageTexts, t } from "@/lib/i18n";
import { Loading, NotFound, Page } from "@/ui/page";
import { loadStaffWordings } from "@/ui/refusals";

/** The :parameters of the route's path. */
export type PageProps<Names extends string = never> = Record<Names, string>;

export interface Route {
  path: string;
  load: () => Promise<{ default: ComponentType<PageProps<string>> }>;
  login?: boolean;
}

type ParamsOf<Path> = Path extends `${string}:${infer Name}/${infer Rest}`
  ? Name | ParamsOf<Rest>
  : Path extends `${string}:${infer Name}`
    ? Name
    : never;

/**
 * `path` is like "/bookings/:id"; a last part ":rest*" matches anything below. `load` imports a module whose default
 * export is the page. With `login`, visitors must log in first.
 */
export const route = <Path extends string>(
  path: Path,
  load: () => Promise<{ default: (props: PageProps<ParamsOf<Path>>) => ComponentChildren }>,
  options: { login?: boolean } = {},
) => ({ path, load, ...options }) as Route;

const loaded = new Map<Route, ComponentType<PageProps<string>>>();

export function Redirect({ to }: { to: string }) {
  const navigate = useNavigate();
  useEffect(() => navigate(to, true), [to]);
  return <Loading />;
}

/** The usual cause is a new version of the site, whose files have other names. */
export const Broken = () => (
  <Page title={t("Something went wrong. Reload the page and try again.")} class="narrow">
    <p>
      <button onClick={() => location.reload()}>{t("Try again")}</button>
    </p>
  </Page>
);

function LazyPage({ route, params }: { route: Route; params: PageProps<string> }) {
  const [, setStatus] = useState(0);
  const [failed, setFailed] = useState(false);
  const Component = loaded.get(route);
  useEffect(() => {
    if (Component) return;
    Promise.all([route.load(), loadPageTexts(), loadStaffWordings()]).then(
      ([module]) => setStatus(loaded.set(route, module.default).size),
      () => setFailed(true),
    );
  }, [route]);
  return Component ? <Component {...params} /> : failed ? <Broken /> : <Loading />;
}

function match(path: string, route: Route): PageProps<string> | undefined {
  try {
    return exec(path, route.path)?.params;
  } catch {
    return undefined; // a malformed escape in the address
  }
}

/** Starts to download the page that <Routes> will show. If that fails, the page tries again and reports it. */
export function preload(routes: Route[], depth = 0) {
  const path = location.pathname
    .split("/")
    .slice(depth + 1)
    .join("/");
  const route = routes.find(one => match(path, one));
  route?.load().then(
    module => loaded.set(route, module.default),
    () => {},
  );
  return route?.path;
}

/** Shows the first route that matches the address without its first `depth` segments. */
export function Routes({ routes, depth = 0 }: { routes: Route[]; depth?: number }) {
  const segments = useLocation().path.split("/");
  const session = useSession();
  for (const route of routes) {
    const params = match(segments.slice(depth + 1).join("/"), route);
    if (!params) continue;
    if (route.login && !session.login) return <Redirect to={loginUrl()} />;
    // Another booking is another page, with fresh state; a frame stays while the pages inside it change.
    return <LazyPage key={route.path + JSON.stringify({ ...params, rest: "" })} route={route} params={params} />;
  }
  return <NotFound />;
}

// The page's address as state: what is kept there survives reload, sharing, login and Back.
import { useLocation } from "preact-iso/router";
import { leaveFor } from "./leave";

type Values = Record<string, string | number | boolean | undefined>;

/** `path` with those values as its query string that are not empty, false or undefined. */
export function withQuery(path: string, values: Values): string {
  const given = Object.entries(values).filter(([, value]) => value !== undefined && value !== "" && value !== false);
  const query = new URLSearchParams(given.map(([name, value]) => [name, String(value)])).toString();
  return query ? `${path}?${query}` : path;
}

/** The query string, and a function that changes some of its values. `push` makes it a step that Back undoes. */
export function useQueryString(): [Partial<Record<string, string>>, (changes: Values, push?: boolean) => void] {
  const { query, route } = useLocation();
  const change = (changes: Values, push = false) => {
    const present = Object.fromEntries(new URLSearchParams(location.search));
    route(withQuery(location.pathname, { ...present, ...changes }) + location.hash, !push);
  };
  return [query, change];
}

/** Goes to another page. `replace` leaves no step for Back. */
export function useNavigate() {
  const { route } = useLocation();
  return (url: string, replace?: boolean) => leaveFor(url, () => route(url, replace));
}

// Hooks that read for a component. They read again after every write and every event of a <Live> around them.
import { useLayoutEffect, useRef, useState } from "preact/hooks";
import { apiEvents } from "./client";

export interface Query<T> {
  data: T | undefined;
  error: unknown;
  /** True until the answer for the present inputs has come. A refresh does not count. */
  loading: boolean;
  reload: () => void;
}

export interface QueryOptions {
  /** Keep the previous inputs' data while the new data loads. Never act on it while `loading` is true. */
  keepPrevious?: boolean;
  /** Also read again at this interval, for what changes without an event. */
  refreshMs?: number;
}

/** Calls `load` whenever `inputs` change. They are compared as JSON. */
export function useQuery<T>(load: () => Promise<T>, inputs: unknown[], options: QueryOptions = {}): Query<T> {
  const key = JSON.stringify(inputs);
  const [state, setState] = useState<{ key?: string; data?: T; error?: unknown }>({});
  const latest = useRef({ load, reload: () => {} });
  latest.current.load = load;

  // An ordinary effect would wait for the next frame, in each layer of a page that reads something.
  useLayoutEffect(() => {
    let active = true;
    let running = false;
    let outdated = false;
    // One read at a time: a burst of events costs two reads, and an old answer never replaces a newer one.
    async function run() {
      outdated = true;
      if (running) return;
      running = true;
      while (active && outdated) {
        outdated = false;
        try {
          const data = await latest.current.load();
          if (active) setState({ key, data });
        } catch (error) {
          if (active) setState(before => ({ key, error, data: before.key === key ? before.data : undefined }));
        }
      }
      running = false;
    }
    const reload = () => void run();
    latest.current.reload = reload;
    reload();
    apiEvents.addEventListener("change", reload);
    const timer = options.refreshMs ? setInterval(reload, options.refreshMs) : undefined;
    return () => {
      active = false;
      clearInterval(timer);
      apiEvents.removeEventListener("change", reload);
    };
  }, [key, options.refreshMs]);

  const loading = state.key !== key;
  return {
    data: loading && !options.keepPrevious ? undefined : state.data,
    error: loading ? undefined : state.error,
    loading,
    reload: () => latest.current.reload(),
  };
}

export interface Pages<Row> extends Query<Row[]> {
  /** Present if the list goes on. */
  more?: () => void;
  /** A page has left out businesses whose shard is unavailable. */
  incomplete?: boolean;
}

/** A list that the server pages. Show it with <PagedList>, which offers the rest. */
export function usePages<Row>(
  loadPage: (pageToken: string | undefined) => Promise<{ rows: Row[]; page_token?: string; missing_shards?: number }>,
  inputs: unknown[],
  options: QueryOptions = {},
): Pages<Row> {
  const key = JSON.stringify(inputs);
  const wanted = useRef({ key, rows: 1 });
  if (wanted.current.key !== key) wanted.current = { key, rows: 1 };
  const query = useQuery(
    async () => {
      // A page may be short or empty although the list goes on.
      const rows: Row[] = [];
      let incomplete = false;
      let token: string | undefined;
      do {
        const page = await loadPage(token);
        incomplete ||= page.missing_shards !== undefined;
        rows.push(...page.rows);
        token = page.page_token;
      } while (token && rows.length < wanted.current.rows);
      return { rows, token, incomplete };
    },
    inputs,
    options,
  );
  const rows = query.data?.rows;
  const more = () => {
    wanted.current.rows = (rows?.length ?? 0) + 1;
    query.reload();
  };
  return { ...query, data: rows, more: query.data?.token ? more : undefined, incomplete: query.data?.incomplete };
}

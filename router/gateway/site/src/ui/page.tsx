// The parts that most pages are made of.
import type { ComponentChildren } from "preact";
import { useEffect } from "preact/hooks";
import { useLocation } from "preact-iso/router";
import type { Pages, Query } from "@/api/query";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { setTitle } from "@/lib/title";
import { ErrorMessage } from "./action";

interface PageProps {
  title: string;
  subtitle?: ComponentChildren;
  /** Buttons beside the title. */
  actions?: ComponentChildren;
  /** "narrow" for a single column of text or fields. */
  class?: string;
  children?: ComponentChildren;
}

/** The page's one h1, and the title of the browser's tab. */
export function Page({ title, subtitle, actions, children, ...rest }: PageProps) {
  useEffect(() => setTitle({ page: title }), [title]);
  return (
    <div class={`stack page ${rest.class ?? ""}`}>
      <div class="row between">
        <div>
          <h1>{title}</h1>
          {subtitle && <div class="muted">{subtitle}</div>}
        </div>
        {actions && <div class="row no-print">{actions}</div>}
      </div>
      {children}
    </div>
  );
}

export const Loading = () => <div class="loading" aria-busy="true" />;

/** A query's data, its error, or that it is loading. If a refresh fails, the error appears above the old data. */
export function Loaded<T>({ query, children }: { query: Query<T>; children: (data: T) => ComponentChildren }) {
  return (
    <>
      {query.error !== undefined && (
        <div class="row">
          <ErrorMessage error={query.error} />
          <button type="button" onClick={query.reload}>
            {t("Try again")}
          </button>
        </div>
      )}
      {query.data !== undefined ? children(query.data) : query.loading && <Loading />}
    </>
  );
}

export const Empty = ({ children }: { children: ComponentChildren }) => <div class="empty">{children}</div>;

interface PagedProps<Row> {
  pages: Pages<Row>;
  /** What to say if there are no rows. */
  empty: ComponentChildren;
  children: (rows: Row[]) => ComponentChildren;
}

export function PagedList<Row>({ pages, empty, children }: PagedProps<Row>) {
  return (
    <Loaded query={pages}>
      {rows => (
        <>
          {pages.incomplete && (
            <p class="notice warning" role="status">
              {t("Some businesses cannot be shown right now. Please try again later.")}
            </p>
          )}
          {rows.length > 0 ? children(rows) : !pages.incomplete && <Empty>{empty}</Empty>}
          {pages.more && (
            <button type="button" class="show-more" onClick={pages.more}>
              {t("Show more")}
            </button>
          )}
        </>
      )}
    </Loaded>
  );
}

/** Links as tabs. Unless `current` names one, the current tab is the longest address that the page's begins with. */
export function Tabs({
  label,
  tabs,
  current,
}: {
  label: string;
  tabs: [url: string, text: string][];
  current?: string;
}) {
  const { path } = useLocation();
  const matching = tabs.map(([url]) => url).filter(url => `${path}/`.startsWith(`${url}/`));
  const selected = current ?? matching.sort((a, b) => b.length - a.length)[0];
  return (
    <nav class="tabs no-print" aria-label={label}>
      {tabs.map(([url, text]) => (
        <a key={url} href={url} aria-current={url === selected ? "page" : undefined}>
          {text}
        </a>
      ))}
    </nav>
  );
}

/** A table that scrolls sideways on a narrow screen, unless each row `wraps`. The children are its thead and tbody. */
export const Table = ({ label, wraps, children }: { label: string; wraps?: boolean; children: ComponentChildren }) => (
  <div class={wraps ? "scroll wraps" : "scroll"} role="region" aria-label={label} tabIndex={0}>
    <table>{children}</table>
  </div>
);

export type Tone = "success" | "warning" | "danger" | "info";

export const Badge = ({ tone, children }: { tone?: Tone; children: ComponentChildren }) => (
  <span class={`badge ${tone ?? ""}`}>{children}</span>
);

/** A photo, or a plain surface of the same shape if there is none. */
export function Photo({ photo, ...rest }: { photo: Schemas["Photo"] | undefined; class?: string }) {
  const classes = `photo ${rest.class ?? ""}`;
  if (!photo) return <div class={classes} />;
  const { id, caption = "", width, height } = photo;
  return <img class={classes} src={`/v1/photos/${id}`} alt={caption} width={width} height={height} loading="lazy" />;
}

export const NotFound = () => (
  <Page title={t("Page not found")} class="narrow">
    <p>
      <a href="/">{t("Go to the search")}</a>
    </p>
  </Page>
);

// Follows the event feed of one provider, booking, order or conversation, and refreshes the page's queries.
import type { ComponentChildren } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";
import { t } from "@/lib/i18n";
import { apiEvents, isRefusal, pause, read } from "./client";

const WAIT_MS = 20_000;
const BATCH_MS = 300; // a busy business refreshes its pages at most this often

type Status = "starting" | "following" | "interrupted";

async function follow(about: string, signal: AbortSignal, report: (status: Status) => void) {
  let cursor: string | undefined;
  let missed = false;
  let payments: true | undefined = true;
  while (!signal.aborted) {
    try {
      const params = { about, payments, cursor, wait_ms: cursor ? WAIT_MS : 0 };
      const page = await read("/v1/events", params, { signal, timeoutMs: 2 * WAIT_MS });
      if (missed || page.events.length > 0) apiEvents.dispatchEvent(new Event("change"));
      // After a full page, skip to the present: the refresh reads the newest state anyway.
      missed = page.events.length >= 100;
      cursor = missed ? undefined : page.cursor;
      report("following");
      await pause(BATCH_MS);
    } catch (error) {
      if (signal.aborted) return;
      if (payments && isRefusal(error, "UPGRADE_PENDING")) {
        payments = undefined;
        continue;
      }
      // The page's own queries explain a missing permission.
      if (isRefusal(error) && [400, 401, 403, 404].includes(error.problem.status) && !cursor)
        return report("following");
      report("interrupted");
      cursor = undefined;
      missed = true;
      await pause(2000);
    }
  }
}

interface Props {
  about: string;
  /** Go on in a hidden tab. It keeps one of the six connections that a browser opens to a host. */
  background?: boolean;
  children: ComponentChildren;
}

/** The children appear once the feed's position is known, so that no change falls between it and their first read. */
export function Live({ about, background = false, children }: Props) {
  const [status, setStatus] = useState<Status>("starting");
  useLayoutEffect(() => {
    let controller = new AbortController();
    void follow(about, controller.signal, setStatus);
    const onVisibility = () => {
      if (background) return;
      controller.abort();
      if (document.hidden) return;
      controller = new AbortController();
      let resumed = false;
      void follow(about, controller.signal, next => {
        if (!resumed) apiEvents.dispatchEvent(new Event("change"));
        resumed = true;
        setStatus(next);
      });
    };
    document.addEventListener("visibilitychange", onVisibility);
    return () => {
      controller.abort();
      document.removeEventListener("visibilitychange", onVisibility);
    };
  }, [about, background]);
  return (
    <>
      {status === "interrupted" && (
        <p class="notice warning" role="alert">
          {t("The connection is interrupted. This page may be out of date.")}
        </p>
      )}
      {status === "starting" ? <div class="loading" aria-busy="true" /> : children}
    </>
  );
}

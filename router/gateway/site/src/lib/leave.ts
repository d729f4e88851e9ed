// Lets a page ask before it is left: by a link, by Back or Forward, by a reload, or by the site's own code.

interface Guard {
  /** Where the page is now. */
  url: string;
  /** Whether going there loses something. Without an address, the page is replaced in any case. */
  loses: (to?: URL) => boolean;
  /** Once it has answered true, `loses` must be false. */
  ask: () => Promise<boolean>;
}

let guard: Guard | undefined;

/** Returns the function that removes it. */
export function setLeaveGuard(own: Guard) {
  guard = own;
  return () => void (guard === own && (guard = undefined));
}

export const mayLeave = async () => !guard?.loses() || guard.ask();

/** Calls `go` at once if nothing would be lost, and otherwise when the user has agreed. */
export function leaveFor(url: string, go: () => void) {
  if (guard?.loses(new URL(url, location.href))) void guard.ask().then(agreed => agreed && go());
  else go();
}

// These listeners are added before the router's, and so can keep an event from it.
addEventListener("click", event => {
  const link = event.target instanceof Element && event.target.closest("a");
  if (!link || link.origin !== location.origin || link.target || link.hasAttribute("download")) return;
  if (event.ctrlKey || event.metaKey || event.shiftKey || event.altKey || !guard?.loses(new URL(link.href))) return;
  event.preventDefault();
  event.stopImmediatePropagation();
  const { href } = link;
  leaveFor(href, () => (link.isConnected ? link.click() : location.assign(href)));
});

addEventListener("popstate", event => {
  if (!guard?.loses(new URL(location.href))) return;
  event.stopImmediatePropagation();
  history.pushState(null, "", guard.url); // Back cannot be cancelled, only undone
  void guard.ask().then(agreed => agreed && history.back());
});

addEventListener("beforeunload", event => guard?.loses() && event.preventDefault());

// The title of the browser's tab: the page's, after the number of things that wait.
const shown = { page: document.title, count: "" };

export function setTitle(change: Partial<typeof shown>) {
  const { page, count } = Object.assign(shown, change);
  document.title = count ? `(${count}) ${page}` : page;
}

// One page of the manual as HTML. All addresses are relative, so the manual also works without a server.
import { dirname, join, relative } from "node:path";
import { Marked } from "marked";
import { callAddresses } from "./calls.ts";
import { anchor, matches } from "./markdown.ts";

export interface Page {
  path: string;
  title: string;
  body: string;
}

export const htmlPath = (path: string) => path.replace(/README\.md/, "index.md").replace(/\.md(?=#|$)/, ".html");

export function renderPage(path: string, markdown: string): Page {
  const marked = new Marked({
    renderer: {
      heading({ tokens, depth, text }) {
        return `<h${depth} id="${anchor(text)}">${this.parser.parseInline(tokens)}</h${depth}>\n`;
      },
      link({ href, tokens }) {
        const text = this.parser.parseInline(tokens);
        const target = join("client/manual", dirname(path), href);
        if (target.startsWith("client/manual/")) return `<a href="${htmlPath(href)}">${text}</a>`;
        return `<span title="${target} in the source tree">${text}</span>`;
      },
      html: ({ text }) => text.replaceAll("<", "&lt;"),
    },
  });
  let body = marked
    .parse(markdown, { async: false })
    .replace(/<(pre|table)>/g, '<$1 tabindex="0">') // they can scroll sideways
    .replaceAll("<th></th>", "<td></td>");
  // The name of a call leads to its fields and rights, unless it is in a link or a heading.
  body = body.replace(/<(a|h\d) [^]*?<\/\1>|<code>([\w.]+)<\/code>/g, (html, _, name: string) => {
    const address = callAddresses.get(name);
    return address ? `<a href="${relative(dirname(path), address)}">${html}</a>` : html;
  });
  if (path === "reference/reasons.md") {
    const seen = new Set<string>();
    const mark = (name: string) => (!seen.has(name) && seen.add(name) ? `<code id="${name}">${name}</code>` : name);
    body = body.replace(/<tr>\n<td>[A-Z_, ]+<\/td>/g, cell => cell.replace(/[A-Z_]+/g, mark));
  }
  return { path: htmlPath(path), title: /<h1.*?>(.*)<\/h1>/.exec(body)?.[1] ?? path, body };
}

/** Each section of the contents page is a group of the navigation. */
function navigation({ path, body }: Page, contents: string, root: string): string {
  const headings = matches(body, /<h2 id="(.*?)">(.*)<\/h2>/g).map(
    ([id, text]) => `<li><a href="#${id}">${text}</a></li>`,
  );
  const groups = contents
    .split("\n## ")
    .slice(1)
    .map(section => {
      const items = matches(section, /^- \[(.*)\]\((.*)\)/gm).map(([title, target = ""]) => {
        const current = htmlPath(target) === path || path.startsWith(target.replace(".md", "/"));
        const link = `<a href="${root}/${htmlPath(target)}"${current ? ' aria-current="page"' : ""}>${title}</a>`;
        return `<li>${link}${current ? `<ul>${headings.join("")}</ul>` : ""}</li>`;
      });
      const open = section.includes(`](${path.split("/")[0]}/`) ? " open" : "";
      return `<details${open}><summary>${section.split("\n")[0]}</summary><ul>${items.join("")}</ul></details>`;
    });
  return groups.join("\n");
}

export function layout(page: Page, contents: string): string {
  const root = relative(dirname(page.path), ".") || ".";
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width">
<title>${page.title} - maitred</title>
<link rel="icon" href="${root}/icon.svg">
<link rel="stylesheet" href="${root}/search.css">
<script defer src="${root}/search.js"></script>
<header>
<a href="${root}/index.html">maitred manual</a>
<input type="search" aria-label="Search the manual" placeholder="Search">
</header>
<main>
<section id="search-results" hidden><h1>Search results</h1><p role="status"></p><ol></ol></section>
<article>${page.body}</article>
</main>
<nav aria-label="Contents">${navigation(page, contents, root)}</nav>
</html>
`;
}

const entities: Record<string, string> = { lt: "<", gt: ">", amp: "&", quot: '"', "#39": "'" };
const plain = (html: string) =>
  html
    .replace(/<[^>]*>/g, "")
    .replace(/&(#?\w+);/g, (all, name: string) => entities[name] ?? all)
    .replace(/\s+/g, " ")
    .trim();

/** What the search can find: the text under each heading, and each reason code. */
export function sectionsOf({ path, title, body }: Page) {
  return body.split(/(?=<h\d id=|<td><code id=)/).map(html => {
    const [, id, heading = "", text = ""] = /id="(.*?)">(.*?)<\/(?:h\d|td)>([^]*)/.exec(html) ?? [];
    return { url: `${path}#${id}`, page: plain(title), heading: plain(heading), text: plain(text) };
  });
}

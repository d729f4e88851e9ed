// The manual's search box. It loads and indexes the text when it is first used.
import "./manual.css";
import MiniSearch from "minisearch";
import { stemmer } from "stemmer";

interface Section {
  url: string;
  page: string;
  heading: string;
  text: string;
}

declare const manualSections: Section[];

const RESULTS_MAX = 20;
const stopWords = new Set(
  "a an and are be by can do does for from happens how i if in is it many me much my of on or s that the there to we what when where which who why with you your".split(
    " ",
  ),
);
/** Words that readers use, or that the stemmer gets wrong, and the word that they count as. */
const synonyms = new Map(
  Object.entries({
    adding: "add",
    added: "add",
    embedding: "embed",
    forgot: "forgotten",
    ram: "memory",
    ssl: "tls",
    mail: "email",
    mails: "email",
    maximum: "limit",
    max: "limit",
    chargeback: "dispute",
    coupon: "promotion",
    voucher: "promotion",
    waitlist: "waiting",
    erasure: "erase",
    config: "configuration",
    license: "licence",
    died: "lost",
    duplicate: "twice",
  }),
);
const root = (document.currentScript as HTMLScriptElement).src;
const find = <Found extends HTMLElement>(selector: string) => document.querySelector(selector) as Found;
const input = find<HTMLInputElement>("header input");

/** An identifier such as hold_ttl_ms is found as a whole and by its parts. */
const tokenize = (text: string) =>
  (
    text
      .toLowerCase()
      .replaceAll("e-mail", "email")
      .match(/[\p{L}\d_]+/gu) ?? []
  ).flatMap(word => (word.includes("_") ? [word, ...word.split("_")] : word));

/** An exact heading comes first. Explanations come before references, release notes and the project's internals. */
function weight({ url, heading }: Section): number {
  if (heading === input.value.trim()) return 5;
  if (url.startsWith("owners/")) return 1.2;
  if (url.startsWith("reference/types/")) return 0.3;
  return /^(contributors|releases|reference\/(calls|commands|reasons))/.test(url) ? 0.5 : 1;
}

async function loadIndex() {
  await new Promise((onload, onerror) =>
    document.head.append(
      Object.assign(document.createElement("script"), { src: new URL("sections.js", root).href, onload, onerror }),
    ),
  );
  const index = new MiniSearch({
    fields: ["page", "heading", "text"],
    tokenize,
    processTerm: word => (stopWords.has(word) ? null : stemmer(synonyms.get(word) ?? word)),
    searchOptions: {
      boost: { heading: 2, page: 0.7 },
      prefix: (term, position, terms) => term.length > 2 && position === terms.length - 1,
      fuzzy: term => (term.length > 5 ? 1 : false),
      boostDocument: (id: number) => weight(manualSections[id] as Section),
    },
  });
  index.addAll(manualSections.map((section, id) => ({ id, ...section })));
  return index;
}

/** The text from the sentence that has the most of the terms. */
function excerpt(text: string, terms: string[]): string {
  const sentences = text.split(/(?<=\.) /);
  const scores = sentences.map(sentence => terms.filter(term => sentence.toLowerCase().includes(term)).length);
  return sentences
    .slice(scores.indexOf(Math.max(...scores)))
    .join(" ")
    .replace(/^(.{220}\S*) .*/, "$1 …");
}

function resultItem({ url, page, heading, text }: Section, terms: string[]) {
  const item = document.createElement("li");
  const textContent = heading === page ? page : `${page} › ${heading}`;
  item.append(
    Object.assign(document.createElement("a"), { href: new URL(url, root).href, textContent }),
    Object.assign(document.createElement("p"), { textContent: excerpt(text, terms) }),
  );
  return item;
}

function showResults(shown: boolean) {
  find("#search-results").hidden = !shown;
  find("article").hidden = shown;
}

let loading: ReturnType<typeof loadIndex> | undefined;

async function search() {
  const status = find("#search-results [role=status]");
  showResults(input.value.trim() !== "");
  scrollTo(0, 0);
  status.textContent = "Searching …";
  try {
    const results = (await (loading ??= loadIndex())).search(input.value).slice(0, RESULTS_MAX);
    find("#search-results ol").replaceChildren(
      ...results.map(({ id, terms }) => resultItem(manualSections[id] as Section, terms)),
    );
    status.textContent =
      results.length > 0 ? `The best matches for “${input.value}”:` : "Nothing was found. Try other words.";
  } catch {
    loading = undefined;
    status.textContent = "The search could not be loaded. Check your connection, and try again.";
  }
}

input.addEventListener("input", () => void search());
input.addEventListener("keydown", ({ key }) => key === "Enter" && void search());
// A link can lead to a heading of the page that the results hide.
addEventListener("click", ({ target, ctrlKey, metaKey }) => {
  if (target instanceof Element && target.closest("a") && !ctrlKey && !metaKey) showResults(false);
});

/** A translated text in which the words between <a> and </a> are a link. Nothing else in it is markup. */
export function Linked({ text, ...link }: { text: string; href: string; target?: string }) {
  const [, before = text, words, after] = /^(.*?)<a>(.*?)<\/a>(.*)$/s.exec(text) ?? [];
  return (
    <>
      {before}
      <a {...link}>{words}</a>
      {after}
    </>
  );
}

import "./help.css";
import type { PageProps } from "@/app/routing";
import { NotFound, Page } from "@/ui/page";
import { ownerTopics } from "./owner-topics";
import { staffTopics } from "./staff-topics";

const Paragraph = ({ text }: { text: string }) => (
  <p>{text.split("*").map((part, index) => (index % 2 === 1 ? <strong key={index}>{part}</strong> : part))}</p>
);

export default function TopicPage({ name }: PageProps<"name">) {
  const topic = [...staffTopics, ...ownerTopics].find(one => one.name === name);
  if (!topic) return <NotFound />;
  return (
    <Page title={topic.title} subtitle={topic.summary} actions={<a href="/help">All topics</a>} class="help">
      <img class="help-picture" src={topic.picture.url} alt={topic.picture.alt} width={1280} height={800} />
      {topic.sections.map(([heading, ...paragraphs]) => (
        <section key={heading} class="stack tight">
          <h2>{heading}</h2>
          {paragraphs.map(text => (
            <Paragraph key={text} text={text} />
          ))}
        </section>
      ))}
    </Page>
  );
}

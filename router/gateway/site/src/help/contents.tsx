import "./help.css";
import { Page } from "@/ui/page";
import { ownerTopics } from "./owner-topics";
import { staffTopics } from "./staff-topics";
import type { Topic } from "./topic";

const Group = ({ heading, topics }: { heading: string; topics: Topic[] }) => (
  <section class="stack">
    <h2>{heading}</h2>
    <ul class="plain-list stack">
      {topics.map(({ name, title, summary }) => (
        <li key={name}>
          <a href={`/help/${name}`}>{title}</a>
          <div class="muted">{summary}</div>
        </li>
      ))}
    </ul>
  </section>
);

export default function Contents() {
  return (
    <Page title="Help" class="help">
      <div class="cards">
        <Group heading="For staff" topics={staffTopics} />
        <Group heading="For owners" topics={ownerTopics} />
      </div>
    </Page>
  );
}

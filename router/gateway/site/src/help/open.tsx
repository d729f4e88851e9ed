// The help is the manual, whose pages are plain files. These short addresses lead to them.
import { useEffect } from "preact/hooks";
import { Loading } from "@/ui/page";

const topics = ["desk", "plan", "money", "tables", "kitchen", "setup", "guests", "rates", "reports"];

export default function OpenManual({ name = "" }: { name?: string }) {
  useEffect(() => location.replace(topics.includes(name) ? `/help/owners/${name}.html` : "/help/index.html"), [name]);
  return <Loading />;
}

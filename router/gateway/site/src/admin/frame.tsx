import "./admin.css";
import type { ComponentChildren } from "preact";
import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import { hasRole, useSession } from "@/api/session";
import { Page, Tabs } from "@/ui/page";

/** The tabs around a page of the administration. Its children are rendered only for those who may see them. */
export function AdminPage({ title, children }: { title: string; children: ComponentChildren }) {
  const allowed = hasRole(useSession(), "admin", "operator");
  const pending = useQuery(() => read("/v1/signup", {}), []).data?.pending;
  if (!allowed)
    return (
      <Page title="Administration" class="narrow">
        <p>These pages are for the administrators and operators of this site.</p>
      </Page>
    );
  const tabs: [string, string][] = [
    ["/admin", "Accounts"],
    ["/admin/businesses", pending ? `Businesses (${pending} new)` : "Businesses"],
    ["/admin/problems", "Problems"],
    ["/admin/cluster", "Cluster"],
    ["/admin/live", "Live view"],
  ];
  return (
    <div class="stack admin">
      <Tabs label="Administration" tabs={tabs} />
      <Page title={title}>{children}</Page>
    </div>
  );
}

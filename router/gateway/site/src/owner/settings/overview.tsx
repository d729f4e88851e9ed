// What is still missing before guests can book, and the address to give them.
import { businessUrl, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { read } from "@/api/client";
import type { Provider } from "@/api/types";
import { Badge, Loaded, Table } from "@/ui/page";
import { readAnyOffer } from "../offers/offers";
import { CopyField, Section } from "../parts/section";
import { UnsharedNotice } from "../resources/unshared";
import { SettingsPage } from "./frame";

async function readChecklist(provider: Provider) {
  const { id, kind } = provider;
  const restaurant = kind === "restaurant";
  const [offer, dish, { members }] = await Promise.all([
    readAnyOffer(id, restaurant ? "table" : undefined),
    restaurant ? readAnyOffer(id, "dish") : undefined,
    read("/v1/providers/{id}/members", { id, page_size: 2 }),
  ]);
  const timed = restaurant || offer?.slot_minutes !== undefined;
  const items: [path: string, text: string, done: unknown, shown?: boolean][] = [
    ["/details", "Address, telephone and e-mail", provider.address && provider.telephone && provider.email],
    ["/details", "A short web address", provider.short_name],
    ["/hours", "Opening hours", provider.opening?.times?.length, timed],
    [
      restaurant ? "/tables" : "/offers",
      restaurant ? "Tables" : kind === "hotel" ? "Room types" : "Something to book",
      offer,
    ],
    ["/menu", "A menu", dish, restaurant],
    ["/photos", "Photos", provider.photos],
    ["/staff", "Logins for your staff", members.length > 1],
    ["/website", "The booking form on your own web site", provider.embed_origins],
  ];
  return items
    .filter(([, , , shown = true]) => shown)
    .map(([path, text, done]) => ({ path, text, done: Boolean(done) }));
}

export default function Overview() {
  const provider = useProvider();
  const query = useQuery(() => readChecklist(provider), [provider.id, provider.version], { keepPrevious: true });
  return (
    <SettingsPage title="Settings">
      <UnsharedNotice />
      <Section
        title="Your page"
        help="Guests book here. Print the address on cards and menus, or link to it."
        action={
          <a class="button" href={businessUrl(provider)}>
            View your page
          </a>
        }
      >
        <CopyField label="Address of your page" value={location.origin + businessUrl(provider)} />
      </Section>
      <Section title="Checklist" action={<a href={`/setup/${provider.id}`}>Open the guided setup</a>}>
        <Loaded query={query}>
          {items => (
            <Table label="Steps">
              <tbody>
                {items.map(({ path, text, done }) => (
                  <tr key={text}>
                    <td>
                      <a href={staffUrl(provider, `/settings${path}`)}>{text}</a>
                    </td>
                    <td class="owner-actions">{done ? <Badge tone="success">Done</Badge> : <Badge>To do</Badge>}</td>
                  </tr>
                ))}
              </tbody>
            </Table>
          )}
        </Loaded>
      </Section>
    </SettingsPage>
  );
}

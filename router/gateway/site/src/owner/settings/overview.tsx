// What is still missing before guests can book, and the address to give them.
import { businessUrl, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { read } from "@/api/client";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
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
    ["/details", t("Address, telephone and e-mail"), provider.address && provider.telephone && provider.email],
    ["/details", t("A short web address"), provider.short_name],
    ["/hours", t("Opening hours"), provider.opening?.times?.length, timed],
    [
      restaurant ? "/tables" : "/offers",
      restaurant ? t("Tables") : kind === "hotel" ? t("Room types") : t("Something to book"),
      offer,
    ],
    ["/menu", t("A menu"), dish, restaurant],
    ["/photos", t("Photos"), provider.photos],
    ["/staff", t("Logins for your staff"), members.length > 1],
    ["/website", t("The booking form on your own web site"), provider.embed_origins],
  ];
  return items
    .filter(([, , , shown = true]) => shown)
    .map(([path, text, done]) => ({ path, text, done: Boolean(done) }));
}

export default function Overview() {
  const provider = useProvider();
  const query = useQuery(() => readChecklist(provider), [provider.id, provider.version], { keepPrevious: true });
  return (
    <SettingsPage title={t("Settings")}>
      <UnsharedNotice />
      <Section
        title={t("Your page")}
        help={t("Guests book here. Print the address on cards and menus, or link to it.")}
        action={
          <a class="button" href={businessUrl(provider)}>
            {t("View your page")}
          </a>
        }
      >
        <CopyField label={t("Address of your page")} value={location.origin + businessUrl(provider)} />
      </Section>
      <Section title={t("Checklist")} action={<a href={`/setup/${provider.id}`}>{t("Open the guided setup")}</a>}>
        <Loaded query={query}>
          {items => (
            <Table label={t("Steps")}>
              <tbody>
                {items.map(({ path, text, done }) => (
                  <tr key={text}>
                    <td>
                      <a href={staffUrl(provider, `/settings${path}`)}>{text}</a>
                    </td>
                    <td class="owner-actions">
                      {done ? <Badge tone="success">{t("Done")}</Badge> : <Badge>{t("To do")}</Badge>}
                    </td>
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

// What is still missing before guests can book, and the address to give them.
import { businessUrl, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { read } from "@/api/client";
import type { Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { Loaded } from "@/ui/page";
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
    ["/details", t("Check-in and check-out times"), provider.check_in_minute !== undefined, kind === "hotel"],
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
  return items.filter(([, , done, shown = true]) => shown && !done);
}

export default function Overview() {
  const provider = useProvider();
  const query = useQuery(() => readChecklist(provider), [provider.id, provider.version], { keepPrevious: true });
  return (
    <SettingsPage title={t("Overview")}>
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
      <Section title={t("To do")} action={<a href={`/setup/${provider.id}`}>{t("Open the guided setup")}</a>}>
        <Loaded query={query}>
          {items =>
            items.length === 0 ? (
              <p>{t("Everything is set up.")}</p>
            ) : (
              <ul class="plain-list stack">
                {items.map(([path, text]) => (
                  <li key={text}>
                    <a href={staffUrl(provider, `/settings${path}`)}>{text}</a>
                  </li>
                ))}
              </ul>
            )
          }
        </Loaded>
      </Section>
    </SettingsPage>
  );
}

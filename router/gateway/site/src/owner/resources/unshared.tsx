// Tells the owner of a band or a hall which offers can be booked at the same time as all others.
import { read } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import type { Offer, Provider } from "@/api/types";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { toast } from "@/ui/toast";
import { readOffers } from "../offers/offers";
import { saveOffer } from "../parts/patch";
import { hasDates } from "../parts/words";
import { newResourceName, readResources, resourcesOf, sellsOneThing } from "./sharing";

/** Only a single offer comes with its warnings. One that names a resource of its own is separate on purpose. */
async function readUnshared(provider: Provider): Promise<Offer[]> {
  const all = await readOffers(provider);
  const alone = all.filter(offer => hasDates(offer) && resourcesOf(offer).length === 0);
  const offers = await Promise.all(alone.map(({ id }) => read("/v1/offers/{id}", { id })));
  return offers.filter(offer => offer.warnings?.some(({ field }) => field === "use"));
}

export function UnsharedNotice() {
  const provider = useProvider();
  const applies = useRole() === "owner" && sellsOneThing(provider);
  const { data: unshared = [] } = useQuery(async () => (applies ? readUnshared(provider) : []), [provider.id, applies]);
  if (unshared.length === 0) return null;
  const share = async () => {
    const text = t("A booking of {names} will then block all your other offers at that time.", {
      names: unshared.map(({ name }) => name).join(` ${t("or")} `),
    });
    if (!(await confirm({ title: t("Share one calendar?"), text, button: t("Share it") }))) return;
    const { offers, names } = await readResources(provider);
    const taken = [...new Set(offers.flatMap(resourcesOf))];
    const resources = taken.length > 0 ? taken : [newResourceName(provider.name, names)];
    for (const { id } of unshared) await saveOffer(id, { use: { resources } });
    toast(t("Your offers share one calendar."));
  };
  return (
    <div class="notice warning stack tight no-print">
      <p>
        {provider.kind === "band"
          ? t(
              "These offers have a calendar of their own. If they sell the same band as another, it can be booked twice.",
            )
          : t(
              "These offers have a calendar of their own. If they sell the same space as another, it can be booked twice.",
            )}
      </p>
      <div class="row">
        {unshared.map(({ id, name }) => (
          <a key={id} href={staffUrl(provider, `/settings/offers/${id}?tab=calendar`)}>
            {t("Calendar of {name}", { name })}
          </a>
        ))}
        <ActionButton class="small" onClick={share}>
          {t("Share one calendar")}
        </ActionButton>
      </div>
    </div>
  );
}

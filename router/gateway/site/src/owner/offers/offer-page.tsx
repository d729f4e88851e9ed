// One room type or other offer, in tabs.
import { read, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import type { PageProps } from "@/app/routing";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Linked } from "@/ui/linked";
import { Loaded, NotFound } from "@/ui/page";
import { toastReply } from "@/ui/toast";
import { SettingsPage } from "../settings/frame";
import { OfferTabs } from "./offer-tabs";
import { StateBadge } from "./offer-table";

function Actions({ offer: { id, name, state, archived } }: { offer: Offer }) {
  const archive = async () => {
    const text = t("Guests can no longer book it. Existing bookings stay, and you can restore it later.");
    if (await confirm({ title: t("Archive {name}?", { name }), text, button: t("Archive it"), danger: true }))
      toastReply(
        await write("post", "/v1/offers/{id}/archive", { id }, {}),
        t("It still has bookings. Another offer could sell their dates again."),
      );
  };
  const setState = () => write("put", "/v1/offers/{id}/state", { id }, { state: state === "open" ? "paused" : "open" });
  if (archived)
    return (
      <ActionButton onClick={() => write("post", "/v1/offers/{id}/restore", { id }, {})}>{t("Restore")}</ActionButton>
    );
  return (
    <>
      <ActionButton onClick={setState}>{state === "open" ? t("Pause sales") : t("Put on sale")}</ActionButton>
      <ActionButton class="danger" onClick={archive}>
        {t("Archive ## verb")}
      </ActionButton>
    </>
  );
}

function Editor({ offer }: { offer: Offer }) {
  const provider = useProvider();
  const urlOf = (name: string) => staffUrl(provider, `/settings/offers/${offer.id}?tab=${name}`);
  if (offer.provider !== provider.id) return <NotFound />;
  return (
    <SettingsPage title={offer.name} subtitle={<StateBadge offer={offer} />} actions={<Actions offer={offer} />}>
      {offer.warnings?.map(({ field }) => (
        <p key={field} class="notice warning" role="status">
          {field === "use" ? (
            <>
              <Linked
                href={urlOf("calendar")}
                text={t(
                  "This offer can be booked at the same time as all your others. To prevent that, <a>choose what it shares with them</a>",
                )}
              />
            </>
          ) : field === "policy.opening_hours" ? (
            <Linked
              href={urlOf("rules")}
              text={t(
                "Guests can book this offer outside your weekly opening hours; choose whether it follows the opening hours under <a>Booking rules</a>",
              )}
            />
          ) : field === "capacity" ? (
            t(
              "Several parties can book this offer for one night, and would share its rooms; if it is a whole house, offer only one of it",
            )
          ) : field === "terms" ? (
            t(
              "This offer costs nothing, and a deposit or fee is never more than the price, so guests pay none; give the offer a price, or remove them",
            )
          ) : (
            t("Check the settings of this offer, because guests may not be able to book it as you intend")
          )}
          .
        </p>
      ))}
      <OfferTabs offer={offer} />
    </SettingsPage>
  );
}

export default function OfferPage({ id }: PageProps<"id">) {
  const query = useQuery(() => read("/v1/offers/{id}", { id }), [id]);
  return <Loaded query={query}>{offer => <Editor offer={offer} />}</Loaded>;
}

import { useState } from "preact/hooks";
import { isVenue, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useNavigate, useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Dialog } from "@/ui/dialog";
import { Checkbox } from "@/ui/fields";
import { Empty, Loaded } from "@/ui/page";
import { nounOf } from "../parts/nouns";
import { Section } from "../parts/section";
import { offerNoun } from "../parts/words";
import { DoubleBookings } from "../resources/double-bookings";
import { NewClass } from "../resources/new-class";
import { UnsharedNotice } from "../resources/unshared";
import { SettingsPage } from "../settings/frame";
import { NewOffer } from "./new-offer";
import { OfferTable } from "./offer-table";
import { readOffers } from "./offers";

export default function OffersPage() {
  const provider = useProvider();
  const navigate = useNavigate();
  const [{ archived }, change] = useQueryString();
  const [adding, setAdding] = useState(false);
  const [addingClass, setAddingClass] = useState(false);
  const query = useQuery(() => readOffers(provider, archived ? "only" : "exclude"), [provider.id, archived]);
  const urlOf = (id: string) => staffUrl(provider, `/settings/offers/${id}`);
  const restaurant = provider.kind === "restaurant";
  const noun = restaurant ? nounOf(t("table size|table sizes")) : offerNoun(provider);
  const add = restaurant ? (
    <a href={staffUrl(provider, "/settings/tables")}>{t("Add or change tables")}</a>
  ) : (
    !archived && (
      <>
        {isVenue(provider) && provider.kind !== "band" && (
          <button disabled={query.loading} onClick={() => setAddingClass(true)}>
            {t("New class")}
          </button>
        )}
        <button class="primary" disabled={query.loading} onClick={() => setAdding(true)}>
          {t("New {noun}", noun)}
        </button>
      </>
    )
  );
  return (
    <SettingsPage title={restaurant ? t("Booking rules") : noun.Nouns} actions={add}>
      <DoubleBookings />
      <UnsharedNotice />
      <Section
        title={archived ? t("Archived") : t("What guests can book")}
        help={t("Choose one to edit its prices, photos, deposit, cancellation terms and booking rules.")}
        action={
          <Checkbox label={t("Show archived")} value={Boolean(archived)} onChange={on => change({ archived: on })} />
        }
      >
        <Loaded query={query}>
          {offers =>
            offers.length > 0 ? (
              <OfferTable offers={offers} name={({ id, name }) => <a href={urlOf(id)}>{name}</a>} />
            ) : (
              <Empty>
                {archived ? t("Nothing is archived.") : t("Add your first {noun}, and guests can book it.", noun)}
              </Empty>
            )
          }
        </Loaded>
      </Section>
      {adding && (
        <Dialog title={t("New {noun}", noun)} wide onClose={() => setAdding(false)}>
          <NewOffer others={query.data ?? []} onAdded={id => navigate(urlOf(id))} />
        </Dialog>
      )}
      {addingClass && (
        <Dialog title={t("New class")} wide onClose={() => setAddingClass(false)}>
          <NewClass like={query.data?.[0]} onAdded={id => navigate(urlOf(id))} />
        </Dialog>
      )}
    </SettingsPage>
  );
}

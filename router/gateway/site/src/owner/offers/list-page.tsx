import { useState } from "preact/hooks";
import { isVenue, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useNavigate, useQueryString } from "@/lib/address";
import { Dialog } from "@/ui/dialog";
import { Checkbox } from "@/ui/fields";
import { Empty, Loaded } from "@/ui/page";
import { Section } from "../parts/section";
import { capitalised, offerNoun } from "../parts/words";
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
  const noun = restaurant ? "table size" : offerNoun(provider);
  const add = restaurant ? (
    <a href={staffUrl(provider, "/settings/tables")}>Add or change tables</a>
  ) : (
    !archived && (
      <>
        {isVenue(provider) && provider.kind !== "band" && (
          <button disabled={query.loading} onClick={() => setAddingClass(true)}>
            New class
          </button>
        )}
        <button class="primary" disabled={query.loading} onClick={() => setAdding(true)}>
          New {noun}
        </button>
      </>
    )
  );
  return (
    <SettingsPage title={restaurant ? "Booking rules" : `${capitalised(noun)}s`} actions={add}>
      <UnsharedNotice />
      <Section
        title={archived ? "Archived" : "What guests can book"}
        help="Choose one to edit its prices, photos, deposit, cancellation terms and booking rules."
        action={<Checkbox label="Show archived" value={Boolean(archived)} onChange={on => change({ archived: on })} />}
      >
        <Loaded query={query}>
          {offers =>
            offers.length > 0 ? (
              <OfferTable offers={offers} name={({ id, name }) => <a href={urlOf(id)}>{name}</a>} />
            ) : (
              <Empty>{archived ? "Nothing is archived." : `Add your first ${noun}, and guests can book it.`}</Empty>
            )
          }
        </Loaded>
      </Section>
      {adding && (
        <Dialog title={`New ${noun}`} wide onClose={() => setAdding(false)}>
          <NewOffer others={query.data ?? []} onAdded={id => navigate(urlOf(id))} />
        </Dialog>
      )}
      {addingClass && (
        <Dialog title="New class" wide onClose={() => setAddingClass(false)}>
          <NewClass like={query.data?.[0]} onAdded={id => navigate(urlOf(id))} />
        </Dialog>
      )}
    </SettingsPage>
  );
}

import type { Offer, Provider } from "@/api/types";
import { Photo } from "@/ui/page";
import { dayHoursText, dotted, itemName, partyText, stayTimesText, unitText, whenText, type Item } from "./items";
import "./shared.css";

/** What, where, when and for whom, beside a picture. */
export function ItemSummary({
  item,
  offer,
  provider,
  unit,
}: {
  item: Item;
  unit?: string;
  offer?: Offer;
  provider?: Provider;
}) {
  const photo = offer?.photos?.[0] ?? provider?.photos?.[0];
  const plan = offer?.rate_plans?.find(({ code }) => code === item.rate_plan);
  return (
    <div class="guest-item">
      {photo && <Photo photo={photo} />}
      <div>
        <h3>{dotted(itemName(item, offer), unit && unitText(unit, offer), plan?.name)}</h3>
        {offer?.bucket_kind !== "pool" && (
          <p>{dotted(whenText(item, offer?.kind, provider?.zone), dayHoursText(offer))}</p>
        )}
        {offer?.kind === "room" && provider && <p class="muted">{stayTimesText(provider)}</p>}
        <p class="muted">{dotted(provider?.name, partyText(item))}</p>
      </div>
    </div>
  );
}

export const Telephone = ({ number }: { number: string }) => (
  <a href={`tel:${number.replace("(0)", "").replace(/[^\d+]/g, "")}`}>{number}</a>
);

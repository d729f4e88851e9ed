import type { ComponentChildren } from "preact";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Badge, Photo, Table } from "@/ui/page";
import { counted } from "../parts/nouns";
import { periodNoun, unitNoun } from "../parts/words";
import { UNLIMITED } from "./offers";

export function StateBadge({ offer }: { offer: Offer }) {
  if (offer.archived) return <Badge>{t("Archived")}</Badge>;
  if (offer.state === "open") return <Badge tone="success">{t("On sale")}</Badge>;
  return <Badge tone="warning">{offer.state === "paused" ? t("Paused") : t("Closed")}</Badge>;
}

export function OfferTable({ offers, name }: { offers: Offer[]; name: (offer: Offer) => ComponentChildren }) {
  return (
    <Table wraps label={t("Offers")}>
      <thead>
        <tr>
          <th>{t("Name")}</th>
          <th>{t("Number ## how many")}</th>
          <th>{t("Price")}</th>
          <th>{t("Status")}</th>
        </tr>
      </thead>
      <tbody>
        {offers.map(offer => (
          <tr key={offer.id}>
            <th scope="row">
              <span class="row">
                {offer.photos && <Photo photo={offer.photos[0]} class="owner-thumbnail" />}
                {name(offer)}
              </span>
            </th>
            <td>{offer.capacity === UNLIMITED ? t("Unlimited") : counted(offer.capacity, unitNoun(offer))}</td>
            <td>
              {offer.price_minor
                ? t("{amount} per {noun}", { ...periodNoun(offer), amount: money(offer.price_minor, offer.currency) })
                : t("Free ## of charge")}
            </td>
            <td>
              <StateBadge offer={offer} />
            </td>
          </tr>
        ))}
      </tbody>
    </Table>
  );
}

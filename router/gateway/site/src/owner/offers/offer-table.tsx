import type { ComponentChildren } from "preact";
import type { Offer } from "@/api/types";
import { money } from "@/lib/money";
import { Badge, Photo, Table } from "@/ui/page";
import { counted, periodNoun, unitNoun } from "../parts/words";
import { UNLIMITED } from "./offers";

export function StateBadge({ offer }: { offer: Offer }) {
  if (offer.archived) return <Badge>Archived</Badge>;
  if (offer.state === "open") return <Badge tone="success">On sale</Badge>;
  return <Badge tone="warning">{offer.state === "paused" ? "Paused" : "Closed"}</Badge>;
}

export function OfferTable({ offers, name }: { offers: Offer[]; name: (offer: Offer) => ComponentChildren }) {
  return (
    <Table label="Offers">
      <thead>
        <tr>
          <th>Name</th>
          <th>Number</th>
          <th>Price</th>
          <th>Status</th>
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
            <td>{offer.capacity === UNLIMITED ? "Unlimited" : counted(offer.capacity, unitNoun(offer))}</td>
            <td>
              {offer.price_minor ? `${money(offer.price_minor, offer.currency)} per ${periodNoun(offer)}` : "Free"}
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

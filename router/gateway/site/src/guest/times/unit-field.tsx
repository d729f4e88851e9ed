// Another court for a booking that is being changed.
import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Offer, Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { SelectField } from "@/ui/fields";
import { stepOf, unitText, type Expanded } from "../shared/items";

export const unitLabel = (offer: Offer) => (offer.kind === "sport" ? t("Court") : t("Which one"));

/** The court that a booking of one court is locked to. A move keeps it only if it is sent again. */
export function lockedUnit({ items, assignments = [] }: Reservation, offers: Expanded["offers"]): string | undefined {
  const [only] = assignments;
  return items.length === 1 &&
    assignments.length === 1 &&
    only?.locked &&
    !only.sold_offer &&
    hasUnitChoice(offers?.[only.offer])
    ? only.units[0]
    : undefined;
}

const hasUnitChoice = (offer: Offer | undefined) =>
  Boolean(offer?.units && stepOf(offer) && offer.kind !== "table" && offer.kind !== "room");

interface Props {
  offer: Offer;

  value: string | undefined;
  onChange: (unit: string | undefined) => void;
}

export function UnitField({ offer, value, onChange }: Props) {
  const { id } = offer;
  const { data: units = [] } = useQuery(
    async () => (hasUnitChoice(offer) ? (await read("/v1/offers/{id}/grid", { id })).units : []),
    [id],
  );
  if (units.length < 2) return null;

  return (
    <SelectField
      label={unitLabel(offer)}
      value={value ?? ""}
      options={[["", t("Any")], ...units.map(name => [name, unitText(name, offer)] as const)]}
      onChange={next => onChange(next || undefined)}
    />
  );
}

// Another court for a booking that is being changed.
import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Offer, Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { SelectField } from "@/ui/fields";
import { stepOf, unitText } from "../shared/items";

export const unitLabel = (offer: Offer) => (offer.kind === "sport" ? t("Court") : t("Which one"));

interface Props {
  booking: Reservation;
  offer: Offer;
  /** Undefined leaves the choice as it is. */
  value: string | undefined;
  onChange: (unit: string | undefined) => void;
}

export function UnitField({ booking, offer, value, onChange }: Props) {
  const { id } = offer;
  const { data: units = [] } = useQuery(
    async () =>
      offer.units && stepOf(offer) && offer.kind !== "table" ? (await read("/v1/offers/{id}/grid", { id })).units : [],
    [id],
  );
  if (units.length < 2) return null;
  const present = booking.assignments?.find(({ locked }) => locked)?.units[0] ?? "";
  return (
    <SelectField
      label={unitLabel(offer)}
      value={value ?? present}
      options={[
        ...(present ? [] : [["", t("Any")] as const]),
        ...units.map(name => [name, unitText(name, offer)] as const),
      ]}
      onChange={next => onChange(next === present ? undefined : next)}
    />
  );
}

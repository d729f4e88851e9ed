// Delivery areas by distance, for British postcodes that are in no zone.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { FormSection } from "@/owner/parts/section";
import { ActionButton } from "@/ui/action";
import { Checkbox, MoneyField, NumberField, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { lookUpPostcode } from "../menu/basket";
import { useCurrency } from "./currency";
import { replaced, without } from "./rows";
import "./settings.css";

const MILLION = 1_000_000;

interface Draft {
  latitude?: number;
  longitude?: number;
  areas: { km?: number; fee_minor?: number }[];
  unverified?: boolean;
}

const degreesOf = (place: Schemas["Location"]) => ({
  latitude: place.latitude_millionths / MILLION,
  longitude: place.longitude_millionths / MILLION,
});

function deliveryOf({ latitude = 0, longitude = 0, areas, unverified = false }: Draft) {
  return {
    place: {
      latitude_millionths: Math.round(latitude * MILLION),
      longitude_millionths: Math.round(longitude * MILLION),
    },
    areas: areas
      .map(({ km = 0, fee_minor = 0 }) => ({ within_m: Math.round(km * 1000), fee_minor }))
      .sort((a, b) => a.within_m - b.within_m),
    unverified,
  };
}

function Locator({ onFound }: { onFound: (place: Schemas["Location"]) => void }) {
  const { id } = useProvider();
  const [postcode, setPostcode] = useState("");
  const find = async () => {
    const { place } = await lookUpPostcode(id, postcode.trim());
    if (!place) throw new InputError(t("This postcode was not found. Check it, or enter the coordinates."));
    onFound(place);
  };
  return (
    <div class="editor-row">
      <TextField label={t("Your postcode")} maxLength={16} value={postcode} onChange={setPostcode} />
      <ActionButton disabled={!postcode.trim()} onClick={find}>
        {t("Find the coordinates")}
      </ActionButton>
    </div>
  );
}

export function DistanceForm() {
  const { id, delivery } = useProvider();
  const currency = useCurrency();
  const { draft, change, bind } = useDraft<Draft>({
    ...(delivery && degreesOf(delivery.place)),
    areas: delivery?.areas.map(({ within_m, fee_minor }) => ({ km: within_m / 1000, fee_minor })) ?? [],
    unverified: delivery?.unverified,
  });
  const { areas } = draft;
  const save = () => write("patch", "/v1/providers/{id}", { id }, { delivery: deliveryOf(draft) });
  return (
    <FormSection title={t("By distance (United Kingdom only)")} onSave={save}>
      <h3>{t("Where you are")}</h3>
      <Locator onFound={place => change(degreesOf(place))} />
      <div class="columns">
        <NumberField label={t("Latitude")} min={-90} max={90} step={1 / MILLION} required {...bind("latitude")} />
        <NumberField label={t("Longitude")} min={-180} max={180} step={1 / MILLION} required {...bind("longitude")} />
      </div>
      <h3>{t("Areas")}</h3>
      <p class="muted">
        {t("Distances are in a straight line. They apply to postcodes that are in none of your zones.")}
      </p>
      {areas.map((area, index) => (
        <div class="editor-row" key={index} role="group" aria-label={t("Area {number}", { number: index + 1 })}>
          <NumberField
            label={t("Up to km")}
            min={0.001}
            max={1000}
            step={0.001}
            required
            value={area.km}
            onChange={km => change({ areas: replaced(areas, index, { km }) })}
          />
          <MoneyField
            label={t("Fee")}
            currency={currency.code}
            required
            value={area.fee_minor}
            onChange={fee_minor => change({ areas: replaced(areas, index, { fee_minor }) })}
          />
          <button type="button" class="quiet" onClick={() => change({ areas: without(areas, index) })}>
            {t("Remove")}
          </button>
        </div>
      ))}
      <div>
        <button type="button" disabled={areas.length >= 16} onClick={() => change({ areas: [...areas, {}] })}>
          {t("Add area")}
        </button>
      </div>
      <Checkbox
        label={t("Also deliver when a postcode cannot be confirmed")}
        hint={t("If the lookup service is down, the fee then follows the postcode's district.")}
        {...bind("unverified")}
      />
    </FormSection>
  );
}

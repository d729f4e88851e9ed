// /staff/PROVIDER/settings/delivery
import { useState } from "preact/hooks";
import { isRefusal, write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { SettingsPage } from "@/owner/settings/frame";
import { Form } from "@/ui/action";
import { MoneyField, TextField } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { needsPostcode } from "../menu/basket";
import { useCurrency } from "./currency";
import { DistanceForm } from "./delivery-distance";
import { replaced, without } from "./rows";
import "./settings.css";

const ZONES_MAX = 16;

interface Zone {
  prefixes?: string;
  fee_minor?: number;
  minimum_minor?: number;
}

function ZonesForm() {
  const { id, menu } = useProvider();
  const { code } = useCurrency();
  const [zones, setZones] = useState<Zone[]>(
    menu?.delivery_zones?.map(zone => ({ ...zone, prefixes: zone.prefixes.join(", ") })) ?? [],
  );
  const save = async () => {
    const delivery_zones = zones.map(({ prefixes = "", fee_minor = 0, minimum_minor }) => ({
      prefixes: prefixes
        .split(/[,;]/)
        .map(prefix => prefix.trim())
        .filter(Boolean),
      fee_minor,
      minimum_minor,
    }));
    try {
      await write("patch", "/v1/providers/{id}", { id }, { menu: { delivery_zones } });
    } catch (error) {
      throw isRefusal(error, "BAD_POSTCODE")
        ? new InputError(t("Not saved: {detail}.", { detail: error.problem.detail }))
        : error;
    }
    toast(t("The delivery zones are saved."));
  };
  const bind = <Name extends keyof Zone>(index: number, name: Name) => ({
    value: zones[index]?.[name],
    onChange: (value: Zone[Name]) => setZones(replaced(zones, index, { [name]: value })),
  });
  return (
    <Form class="card editor-card" onSubmit={save} submit={t("Save delivery zones")}>
      <h2>{t("Zones")}</h2>
      <p class="muted">
        {t(
          "List whole postcodes or their beginnings, with commas between them: 101, 10243 or SW1, E14. If several fit a guest's postcode, the longest counts.",
        )}
      </p>
      {zones.map((_, index) => (
        <fieldset key={index}>
          <legend>{t("Zone {number}", { number: index + 1 })}</legend>
          <TextField label={t("Postcodes that begin with")} required {...bind(index, "prefixes")} />
          <div class="editor-row">
            <MoneyField label={t("Fee")} currency={code} required {...bind(index, "fee_minor")} />
            <MoneyField label={t("Minimum order")} currency={code} {...bind(index, "minimum_minor")} />
            <button type="button" class="quiet" onClick={() => setZones(without(zones, index))}>
              {t("Remove")}
            </button>
          </div>
        </fieldset>
      ))}
      <div>
        <button type="button" disabled={zones.length >= ZONES_MAX} onClick={() => setZones([...zones, {}])}>
          {t("Add zone")}
        </button>
      </div>
    </Form>
  );
}

export default function DeliverySettings() {
  const provider = useProvider();
  const rules = staffUrl(provider, "/settings/menu");
  return (
    <SettingsPage title={t("Delivery")} subtitle={t("A guest's postcode decides whether you deliver, and the fee.")}>
      {provider.menu?.handovers?.includes("delivery") === false ? (
        <p class="notice warning editor-card">
          <Linked
            href={rules}
            text={t("Guests cannot choose delivery at present. Turn it on under <a>Menu, Order rules</a>.")}
          />
        </p>
      ) : (
        !needsPostcode(provider) && (
          <p class="notice warning editor-card">
            <Linked
              href={rules}
              text={t(
                "Without zones, guests can order to any address and pay no fee. If you do not deliver, say so under <a>Menu, Order rules</a>.",
              )}
            />
          </p>
        )
      )}
      <ZonesForm />
      <details class="card editor-card" open={Boolean(provider.delivery?.areas.length) || undefined}>
        <summary>{t("By distance (United Kingdom only)")}</summary>
        <DistanceForm />
      </details>
    </SettingsPage>
  );
}

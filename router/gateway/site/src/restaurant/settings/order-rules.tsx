// How and when guests may order, and where to. The guided setup and the settings share these fields.
import { isRefusal } from "@/api/client";
import { readProvider, useProvider } from "@/api/provider";
import type { Provider, Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { ClockField } from "@/owner/hours/weekly";
import { readAnyOffer } from "@/owner/offers/offers";
import { nounOf } from "@/owner/parts/nouns";
import { pick, saveProvider } from "@/owner/parts/patch";
import { Advanced, Rows } from "@/owner/parts/section";
import { Checkbox, MoneyField, NumberField, RadioGroup, TextField, useDraft } from "@/ui/fields";
import { InputError } from "@/ui/refusals";
import { needsPostcode, type Handover } from "../menu/basket";
import { handoverName } from "../order/words";
import { useCurrency } from "./currency";

const allHandovers: Handover[] = ["collection", "delivery", "table"];
const GUEST_ORDERS = 20; // that may wait to be accepted
const ZONES_MAX = 16;

const firstHandovers = (provider: Provider): Handover[] =>
  needsPostcode(provider) ? ["collection", "delivery"] : ["collection"];

/** Call it before the first dish. The server's default includes free delivery to any address. */
export async function startWithCollection(id: string) {
  const provider = await readProvider(id);
  if (!provider.menu?.handovers && !(await readAnyOffer(provider.id, "dish")))
    await saveProvider(provider.id, { menu: { handovers: firstHandovers(provider) } });
}

type Zone = Partial<Omit<Schemas["DeliveryZone"], "prefixes">> & { prefixes?: string };

const storedZone = ({ prefixes = "", fee_minor = 0, minimum_minor }: Zone) => ({
  prefixes: prefixes.split(/[,;]/).flatMap(prefix => prefix.trim() || []),
  fee_minor,
  minimum_minor,
});

function Zones({ value, onChange }: { value: Zone[]; onChange: (zones: Zone[]) => void }) {
  const { code } = useCurrency();
  return (
    <>
      <small>
        {t(
          "List whole postcodes or their beginnings, with commas between them: 101, 10243 or SW1, E14. If several fit a guest's postcode, the longest counts.",
        )}
      </small>
      <Rows<Zone> noun={nounOf(t("zone|zones"))} max={ZONES_MAX} blank={{}} rows={value} onChange={onChange}>
        {(zone, change) => (
          <>
            <TextField
              label={t("Postcodes that begin with")}
              required
              value={zone.prefixes}
              onChange={prefixes => change({ prefixes })}
            />
            <MoneyField
              label={t("Fee")}
              currency={code}
              required
              value={zone.fee_minor}
              onChange={fee_minor => change({ fee_minor })}
            />
            <MoneyField
              label={t("Minimum order")}
              currency={code}
              value={zone.minimum_minor}
              onChange={minimum_minor => change({ minimum_minor })}
            />
          </>
        )}
      </Rows>
    </>
  );
}

/** With `suggest`, a kitchen that has decided nothing yet starts from the usual answers. */
export function useOrderRules({ hasDishes, suggest }: { hasDishes: boolean; suggest?: boolean }) {
  const provider = useProvider();
  const { id, menu, opening, delivery } = provider;
  const isNew = suggest && !hasDishes && !opening?.ready_minutes;
  const offered = menu?.handovers ?? (hasDishes ? allHandovers : firstHandovers(provider));
  const zones: Zone[] = menu?.delivery_zones?.map(zone => ({ ...zone, prefixes: zone.prefixes.join(", ") })) ?? [];
  const hasAreas = Boolean(delivery?.areas.length);
  const { draft, change, bind } = useDraft({
    ...pick(menu, "days_ahead", "orders_per_quarter", "day_start_minute"),
    handovers: offered,
    guest_orders: menu?.guest_orders ?? (isNew ? GUEST_ORDERS : undefined),
    ready_minutes: isNew ? 20 : opening?.ready_minutes,
    reach: zones.length === 0 && (hasAreas || offered.includes("delivery")) ? "no zones" : "zones",
    zones: zones.length > 0 ? zones : [{}],
  });
  const { handovers, reach, ready_minutes, orders_per_quarter } = draft;
  const delivers = handovers.includes("delivery");
  const save = async () => {
    if (handovers.length === 0) throw new InputError(t("Choose at least one way in which guests get their order."));
    if (delivers && reach === "zones" && draft.zones.length === 0)
      throw new InputError(t("Add a zone, or switch delivery off."));
    const delivery_zones = reach === "zones" ? draft.zones.map(storedZone) : [];
    await saveProvider(id, {
      opening: { ready_minutes },
      menu: {
        ...pick(draft, "handovers", "guest_orders", "days_ahead", "day_start_minute"),
        // A cluster before version 4 does not know these two.
        ...((orders_per_quarter ?? menu?.orders_per_quarter) !== undefined && { orders_per_quarter }),
        ...(delivers && delivery_zones.length + zones.length > 0 && { delivery_zones }),
      },
    }).catch((error: unknown) => {
      const prefix = delivery_zones.flatMap(zone => zone.prefixes).find((one, at, all) => all.indexOf(one) < at);
      throw isRefusal(error, "BAD_POSTCODE") && prefix
        ? new InputError(t("The prefix {prefix} is listed twice. Keep it in one zone.", { prefix }))
        : error;
    });
  };
  const toggle = (toggled: Handover) =>
    change({ handovers: allHandovers.filter(one => handovers.includes(one) !== (one === toggled)) });
  const fields = (
    <>
      <fieldset>
        <legend>{t("Guests can choose")}</legend>
        {allHandovers.map(one => (
          <Checkbox key={one} label={handoverName(one)} value={handovers.includes(one)} onChange={() => toggle(one)} />
        ))}
      </fieldset>
      {delivers && (
        <RadioGroup<string>
          label={t("Where do you deliver?")}
          options={[
            ["no zones", hasAreas ? t("Only by distance") : t("To any address, free of charge")],
            ["zones", t("To these postcodes")],
          ]}
          {...bind("reach")}
        />
      )}
      {delivers && reach === "zones" && <Zones {...bind("zones")} />}
      <div class="owner-fields">
        <NumberField
          label={t("Preparation time in minutes")}
          hint={t("An order is promised for this much later.")}
          required={isNew}
          min={1}
          max={1440}
          {...bind("ready_minutes")}
        />
      </div>
      <Checkbox
        label={t("Guests can order without an account")}
        hint={t("They give their name, e-mail address and telephone number.")}
        value={draft.guest_orders !== undefined}
        onChange={on => change({ guest_orders: on ? (menu?.guest_orders ?? GUEST_ORDERS) : undefined })}
      />
      <Advanced about={t("limits, ordering ahead")}>
        <div class="owner-fields">
          <NumberField
            label={t("Most orders for each quarter hour")}
            hint={t("Guests are then offered other times. Empty means no limit.")}
            min={1}
            max={200}
            {...bind("orders_per_quarter")}
          />
          <NumberField
            label={t("Days that guests can order ahead")}
            hint={t("0 means today only. Empty means 7.")}
            max={365}
            {...bind("days_ahead")}
          />
          <ClockField
            label={t("The business day begins at")}
            hint={t("Daily stock and order numbers start again then, or at closing time if that is later.")}
            max="12:00"
            {...bind("day_start_minute")}
          />
        </div>
      </Advanced>
    </>
  );
  return { fields, save };
}

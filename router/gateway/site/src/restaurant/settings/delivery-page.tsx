// /staff/PROVIDER/settings/delivery
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { readAnyOffer } from "@/owner/offers/offers";
import { Advanced, FormSection } from "@/owner/parts/section";
import { SettingsPage } from "@/owner/settings/frame";
import { Loaded } from "@/ui/page";
import { DistanceForm } from "./delivery-distance";
import { useOrderRules } from "./order-rules";

function OrderRules({ hasDishes }: { hasDishes: boolean }) {
  const { fields, save } = useOrderRules({ hasDishes });
  return (
    <FormSection title={t("Order rules")} onSave={save}>
      {fields}
    </FormSection>
  );
}

export default function DeliverySettings() {
  const { id, delivery } = useProvider();
  const query = useQuery(async () => (await readAnyOffer(id, "dish")) !== undefined, [id]);
  return (
    <SettingsPage title={t("Orders and delivery")}>
      <Loaded query={query}>{hasDishes => <OrderRules hasDishes={hasDishes} />}</Loaded>
      <Advanced about={t("delivery by distance")} open={Boolean(delivery?.areas.length)}>
        <DistanceForm />
      </Advanced>
    </SettingsPage>
  );
}

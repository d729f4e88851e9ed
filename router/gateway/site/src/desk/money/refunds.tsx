import { readAll } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { needsAttention } from "./methods";

/** Money that the desk still has to hand back, also for bookings that are in none of the lists. */
export function Refunds() {
  const provider = useProvider();
  const isDesk = ["owner", "staff"].includes(useRole());
  const load = async () =>
    isDesk ? readAll("/v1/payments", { provider: provider.id, stuck: true }, page => page.payments) : [];
  const payments = useQuery(load, [provider.id]).data?.filter(needsAttention);
  if (!payments?.length) return null;
  return (
    <p class="notice warning row no-print">
      {t("Refunds to hand back:")}
      {payments.map(({ id, kind, about, step, currency }) => (
        <a key={id} href={staffUrl(provider, `/${kind === "order" ? "orders" : "bookings"}/${about}`)}>
          {money(step?.amount_minor ?? 0, currency)}
        </a>
      ))}
    </p>
  );
}

import { useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";

export function SuspensionNotice() {
  if (!useProvider().suspended_at) return null;
  return (
    <p class="notice warning no-print">
      {t("This business is suspended and takes no new bookings or orders. Existing ones stay valid.")}
    </p>
  );
}

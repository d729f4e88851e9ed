import { write } from "@/api/client";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { confirm } from "@/ui/dialog";
import { toast } from "@/ui/toast";

export const copyLabel = ({ kind }: Offer) =>
  kind === "room" ? t("Apply to all room types") : t("Apply to all offers of this kind");

/** Asks, and then gives the offer's stored extras or terms to the provider's similar offers. */
export async function copyToAll(offer: Offer, part: "extras" | "terms") {
  const { id, name } = offer;
  const text =
    part === "extras"
      ? t("They get the extras of {name} in place of their own. Existing bookings do not change.", { name })
      : t("They get the terms of {name} in place of their own. Existing bookings do not change.", { name });
  if (!(await confirm({ title: copyLabel(offer), text, button: t("Replace") }))) return;
  const { offers } = await write("post", "/v1/offers/{id}/copy-to-all", { id }, { [part]: true });
  toast(t("Applied to {count, plural, one {# other offer} other {# other offers}}.", { count: offers.length }));
}

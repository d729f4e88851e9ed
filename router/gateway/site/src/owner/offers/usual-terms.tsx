// The terms of a new offer. Without any, a guest could cancel free of charge what they have already used.
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Checkbox } from "@/ui/fields";

export const feeFromStart: Schemas["CancelStep"][] = [{ hours_before: 0, kind: "percent", value: 100 }];

export const FeeFromStartField = (field: { value: boolean; onChange: (on: boolean) => void }) => (
  <Checkbox
    label={t("Cancelling costs the whole price once a booking has begun")}
    hint={t("It is free until then. You can set other terms later.")}
    {...field}
  />
);

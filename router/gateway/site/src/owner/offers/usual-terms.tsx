// The terms of a new offer. Without any, a guest could cancel free of charge what they have already used.
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { Checkbox } from "@/ui/fields";

export const feeFromStart: Schemas["CancelStep"][] = [{ hours_before: 0, kind: "percent", value: 100 }];

/** `hour` is when a booking by the day starts. */
export const FeeFromStartField = ({
  hour,
  ...field
}: {
  hour?: number;
  value: boolean;
  onChange: (on: boolean) => void;
}) => (
  <Checkbox
    label={t("Cancelling costs the whole price once a booking has begun")}
    hint={
      hour === undefined
        ? t("It is free until then. You can set other terms later.")
        : t("It is free until {hour}:00 on the first day. You can set other terms later.", { hour })
    }
    {...field}
  />
);

import { t } from "@/lib/i18n";
import { Tabs } from "@/ui/page";

export const BookingTabs = ({ current }: { current: string }) => (
  <Tabs
    label={t("My bookings")}
    current={current}
    tabs={[
      ["/bookings", t("Upcoming")],
      ["/bookings?show=past", t("Past")],
      ["/bookings?show=orders", t("Orders")],
      ["/invoices", t("Invoices")],
    ]}
  />
);

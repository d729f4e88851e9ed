import { t } from "@/lib/i18n";
import { Tabs } from "@/ui/page";

export const AccountTabs = () => (
  <Tabs
    label={t("Account")}
    tabs={[
      ["/account", t("Your details")],
      ["/wallet", t("Wallet")],
    ]}
  />
);

// /orders/ID/change
import { withGuestKey } from "@/api/guest-key";
import type { PageProps } from "@/app/routing";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Page } from "@/ui/page";
import { ChangeOrder } from "./change";
import { WithOrder } from "./with-order";

export default function ChangePage({ id }: PageProps<"id">) {
  const navigate = useNavigate();
  const back = withGuestKey(`/orders/${id}`);
  return (
    <WithOrder id={id}>
      {order => (
        <Page title={t("Change your order")} subtitle={<a href={back}>{t("Back to the order")}</a>}>
          {order.state === "placed" ? (
            <ChangeOrder key={order.version} order={order} onDone={() => navigate(back, true)} />
          ) : (
            <p class="notice warning" role="alert">
              {t("This order can no longer be changed online. Please contact the restaurant.")}
            </p>
          )}
        </Page>
      )}
    </WithOrder>
  );
}

// /staff/PROVIDER/unpaid: everybody who owes money, for a booking or for an order.
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { usePages } from "@/api/query";
import { t } from "@/lib/i18n";
import { OrderTable } from "@/restaurant/orders/orders-page";
import { Empty, Page, PagedList } from "@/ui/page";
import { BookingTable } from "../bookings/table";
import { readBookingPage } from "../shared/bookings";

export default function OwingPage() {
  const provider = useProvider().id;
  const filter = { owing: true, page_size: 50 };
  const bookings = usePages(page_token => readBookingPage(provider, { ...filter, page_token }), [provider]);
  const orders = usePages(
    async page_token => {
      const page = await read("/v1/orders", { ...filter, provider, page_token });
      return { rows: page.orders, page_token: page.page_token };
    },
    [provider],
  );
  const [noBookings, noOrders] = [bookings, orders].map(({ data, error }) => data?.length === 0 && !error);
  return (
    <Page title={t("Unpaid bills")} subtitle={t("Bookings that have not begun yet are left out.")}>
      {noBookings && noOrders && <Empty>{t("Nobody owes anything.")}</Empty>}
      {!noBookings && (
        <PagedList pages={bookings} empty="">
          {rows => <BookingTable label={t("Bookings")} bookings={rows} />}
        </PagedList>
      )}
      {!noOrders && (
        <PagedList pages={orders} empty="">
          {rows => <OrderTable label={t("Orders")} orders={rows} />}
        </PagedList>
      )}
    </Page>
  );
}

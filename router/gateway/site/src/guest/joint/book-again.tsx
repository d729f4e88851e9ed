// No desk can reinstate a joint booking alone, so the customer takes its items to the checkout again.
import { businessUrl } from "@/api/provider";
import type { Reservation } from "@/api/types";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { movableItems } from "../bookings/move-quote";
import { prefillContact } from "../checkout/contact";
import { prefillEvent } from "../checkout/event";
import { useBasket } from "../shared/basket";
import { providersOf, type Expanded } from "../shared/items";

export function BookAgain({ booking, expanded, main }: { booking: Reservation; expanded: Expanded; main: boolean }) {
  const basket = useBasket();
  const navigate = useNavigate();
  const [host] = providersOf(booking.items, expanded);
  if (!host) return null;
  const checkOut = () => {
    basket.set(movableItems(booking).map(item => ({ ...item, number: undefined })));
    prefillContact(booking.contact);
    prefillEvent(booking.contact);
    navigate(businessUrl(host, "/book"));
  };
  return (
    <button class={main ? "primary" : undefined} onClick={checkOut}>
      {t("Book again")}
    </button>
  );
}

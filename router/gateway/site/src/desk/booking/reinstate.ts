import { isRefusal } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readRole } from "@/api/role";
import { useSession } from "@/api/session";
import { readBooking, type Booking } from "../shared/bookings";
import { hasWithdrawn } from "../shared/joint";

/** The desk of a part may be unable to read the whole. It then goes by whether it has withdrawn. */
async function isWhollyCancelled(booking: Booking, provider: string): Promise<boolean> {
  if (!booking.whole) return true;
  try {
    const { state, own } = await readBooking(booking.whole, provider);
    return state === "cancelled" && own.length > 0;
  } catch (error) {
    if (!isRefusal(error, "NO_RESERVATION", "NOT_YOURS")) throw error;
    return !hasWithdrawn(booking, provider);
  }
}

/** A joint booking must be cancelled as a whole, and the user must work for all its businesses. Undefined while loading. */
export function useMayReinstate(booking: Booking | undefined): boolean | undefined {
  const provider = useProvider();
  const session = useSession();
  const load = async () => {
    if (booking?.stage !== "cancelled") return false;
    const roles = await Promise.all((booking.providers ?? []).map(id => readRole(id, session)));
    return roles.every(role => role === "owner" || role === "staff") && isWhollyCancelled(booking, provider.id);
  };
  return useQuery(load, [booking?.id, booking?.stage, booking?.providers]).data;
}

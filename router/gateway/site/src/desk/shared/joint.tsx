import { useProvider } from "@/api/provider";
import { useProviderNames } from "@/guest/shared/expand";
import { t } from "@/lib/i18n";
import type { Booking } from "./bookings";

export const hasWithdrawn = ({ answers = [] }: Booking, own: string) =>
  answers.some(({ kind, provider }) => kind === "withdrew" && provider === own);

/** The other businesses that have withdrawn. */
export const withdrawnOthers = ({ answers = [] }: Booking, own: string) =>
  answers.filter(({ kind, provider }) => kind === "withdrew" && provider !== own).map(({ provider }) => provider);

/** Other businesses are in the booking, or were until they withdrew. */
export const isShared = (booking: Booking, own: string) =>
  Boolean(booking.providers ?? booking.withdrawn) || withdrawnOthers(booking, own).length > 0;

/** Names the other businesses of a joint booking. */
export function JointWith({ providers }: { providers: string[] }) {
  const own = useProvider().id;
  const names = useProviderNames(providers.filter(id => id !== own));
  return <>{names && t("Joint, with {names}", { names: names.join(", ") })}</>;
}

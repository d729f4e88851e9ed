// Leads a guest back to a booking that they left in the middle, for example by closing the payment page.
import { read, recentWrites } from "@/api/client";
import { withGuestKey } from "@/api/guest-key";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import { isEmbedded } from "@/app/embedded";
import { t } from "@/lib/i18n";
import { preferences } from "@/lib/storage";

const KEPT_MS = 86_400_000;

/** The keys of checkouts without an account, with their times. Unlike the tab's storage, these outlive the tab. */
function checkouts(): [key: string, time: number][] {
  const all = JSON.parse(preferences.get("checkouts") ?? "[]") as [string, number][];
  return all.filter(([, time]) => time > Date.now() - KEPT_MS);
}

const others = (key: string) => checkouts().filter(([other]) => other !== key);

export const rememberCheckout = (key: string) =>
  preferences.set("checkouts", JSON.stringify([...others(key), [key, Date.now()]]));

/** Once the guest has seen the outcome, the next user of this browser must not find the booking. */
export const forgetCheckout = (key: string) => preferences.set("checkouts", JSON.stringify(others(key)));

/** Inside the booking form, it stays below /embed/PROVIDER. */
export const bookingUrl = (id: string, key?: string) =>
  withGuestKey(`${isEmbedded ? location.pathname.split("/", 3).join("/") : ""}/bookings/${id}`, key);

async function readUnfinished(isLoggedIn: boolean) {
  const lists = checkouts().map(async ([guestKey]) => {
    const { reservations } = await read("/v1/reservations", {}, { guestKey });
    return reservations.map(booking => ({ ...booking, url: bookingUrl(booking.id, guestKey) }));
  });
  if (isLoggedIn) {
    const held = read("/v1/reservations", { stage: "held", after: recentWrites() });
    lists.push(
      held.then(({ reservations }) =>
        reservations
          .filter(booking => booking.actor === booking.customer)
          .map(booking => ({ ...booking, url: bookingUrl(booking.id) })),
      ),
    );
  }
  const all = (await Promise.all(lists)).flat();
  return all.filter(({ state, stage }) => state === "held" || state === "confirmed" || stage === "waiting");
}

export function Unfinished() {
  const { login } = useSession();
  const { data = [] } = useQuery(() => readUnfinished(login !== null), [login]);
  return (
    <>
      {data.map(({ id, stage, reference = "", url }) => (
        <p key={id} class="notice info row between">
          {stage === "held"
            ? t("Booking {reference} is held for you, but not yet confirmed.", { reference })
            : t("You have made booking {reference}.", { reference })}
          <a class="button small" href={url}>
            {stage === "held" ? t("Finish your booking") : t("View booking")}
          </a>
        </p>
      ))}
    </>
  );
}

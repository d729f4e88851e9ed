// The guests whose name matches what is being typed, with their bookings and the desk's notes.
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { useDebounced } from "@/lib/timers";
import { bookedPeriodText, readBookings, stages, type Booking } from "../shared/bookings";

const BOOKINGS_MAX = 20;
const SHOWN_MAX = 3;

/** The server says which bookings are of one guest, and lists the newest first. */
const byGuest = (bookings: Booking[]) =>
  bookings.flatMap(({ id }) => {
    const all = bookings.filter(({ same_guest, contact }) => same_guest === id && contact?.name);
    return all[0] ? { latest: all[0], all } : [];
  });

export function ReturningGuests({ name, onChoose }: { name: string; onChoose: (earlier: Booking) => void }) {
  const provider = useProvider();
  const find = useDebounced(name.trim());
  const { data = [] } = useQuery(
    async () => (find.length < 3 ? [] : readBookings(provider.id, { find, by_guest: true }, BOOKINGS_MAX)),
    [provider.id, find],
    { keepPrevious: true },
  );
  const guests = byGuest(data).slice(0, SHOWN_MAX);
  if (guests.length === 0) return null;
  return (
    <section class="card stack" aria-label={t("Returning guests")}>
      <h2>{t("Returning guests")}</h2>
      {guests.map(({ latest, all }) => {
        const contact = all.reduce((known, one) => ({ ...one.contact, ...known }), latest.contact ?? {});
        const notes = new Set(all.flatMap(one => [one.guests?.[0]?.note, one.metadata?.desk_note]).filter(Boolean));
        return (
          <div key={latest.id} class="stack tight">
            <button
              onClick={() =>
                onChoose({
                  ...latest,
                  contact,
                  guests: all.find(one => one.guests && one.name === latest.name)?.guests,
                })
              }
            >
              {t("Use {name}", { name: latest.name })}
            </button>
            <small>{[contact.email, contact.telephone].filter(Boolean).join(" · ")}</small>
            {all.slice(0, SHOWN_MAX).map(one => (
              <small key={one.id}>
                {bookedPeriodText(one, provider.zone)} · {stages()[one.stage].name}
              </small>
            ))}
            {notes.size > 0 && <p class="user-text">{[...notes].join("\n")}</p>}
          </div>
        );
      })}
      <a href={withQuery(staffUrl(provider, "/bookings"), { find })}>{t("All matching bookings")}</a>
    </section>
  );
}

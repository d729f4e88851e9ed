// The guests whose name matches what is being typed, with their bookings and the desk's notes.
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { useDebounced } from "@/lib/timers";
import { bookedPeriodText, byText, readBookings, stages, type Booking } from "../shared/bookings";

const BOOKINGS_MAX = 20;
const SHOWN_MAX = 3;

/** Bookings under one name are one guest's, unless their e-mail addresses or telephone numbers differ. */
function byGuest(bookings: Booking[]) {
  const guests: { latest: Booking; all: Booking[] }[] = [];
  const agree = (a?: string, b?: string) => !a || !b || a === b;
  for (const booking of bookings.filter(one => one.contact?.name).sort((a, b) => byText(b.created_at, a.created_at))) {
    const { email, telephone } = booking.contact ?? {};
    const known = guests.find(({ all }) =>
      all.every(
        ({ name, contact }) =>
          name === booking.name &&
          (email && contact?.email ? email === contact.email : agree(telephone, contact?.telephone)),
      ),
    );
    if (known) known.all.push(booking);
    else guests.push({ latest: booking, all: [booking] });
  }
  return guests;
}

export function ReturningGuests({ name, onChoose }: { name: string; onChoose: (earlier: Booking) => void }) {
  const provider = useProvider();
  const find = useDebounced(name.trim());
  const { data = [] } = useQuery(
    async () => (find.length < 3 ? [] : readBookings(provider.id, { find }, BOOKINGS_MAX)),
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
            <button onClick={() => onChoose({ ...latest, contact, guests: all.find(one => one.guests)?.guests })}>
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

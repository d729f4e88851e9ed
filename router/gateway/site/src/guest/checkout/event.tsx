// Where and when a band is to play.
import type { Offer, Provider, Schemas } from "@/api/types";
import { isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { useStored, visitor } from "@/lib/storage";
import { TextField } from "@/ui/fields";
import { providerOf, type Expanded, type Item } from "../shared/items";

type EventDetails = Pick<Schemas["Contact"], "venue" | "start_time">;

const STORAGE_NAME = "booking-event";

export const venueText = (host: Provider | undefined) =>
  [host?.name, host?.address?.replaceAll("\n", ", ")].filter(Boolean).join(", ").slice(0, 150);

/** Fills in the fields of the next checkout. */
export const prefillEvent = ({ venue, start_time }: EventDetails = {}) =>
  visitor.set(STORAGE_NAME, JSON.stringify({ venue, start_time }));

/** The fields, if the basket has a band, and their part of the contact. A hall in the basket is the likely venue. */
export function useEventDetails(items: Item[], expanded: Expanded) {
  const [typed, setTyped] = useStored<EventDetails>(STORAGE_NAME, {}, visitor);
  const itemOf = (kind: Offer["kind"]) => items.find(item => expanded.offers?.[item.offer]?.kind === kind);
  const [band, hall] = [itemOf("band"), itemOf("hall")];
  const host = hall && providerOf(hall, expanded);
  const { venue = venueText(host), start_time } = typed;
  const contact: EventDetails = band ? { venue: venue.trim() || undefined, start_time: start_time || undefined } : {};
  const fields = band && (
    <>
      <TextField
        label={t("Venue")}
        hint={t("Where the band is to play.")}
        maxLength={200}
        value={venue}
        onChange={next => setTyped({ ...typed, venue: next })}
      />
      {isDay(band.from) && (
        <TextField
          label={t("Start time")}
          type="time"
          value={start_time}
          onChange={next => setTyped({ ...typed, start_time: next })}
        />
      )}
    </>
  );
  return { contact, fields };
}

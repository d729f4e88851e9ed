// /PROVIDER/table?people=4&day=2027-01-08&time=19:30
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { addDays, addMinutes, clockOf, formatClock, isDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { clocksOn } from "@/lib/opening";
import { SelectField, TextField } from "@/ui/fields";
import { Loaded, Page } from "@/ui/page";
import { readTableTypes } from "../offers";
import { TableCheckout } from "./table-checkout";
import { nearest, noTableText, readArrival, startOf, TableTimes } from "./times";

type Found = Schemas["AvailFindTableReply"];

const PARTY_SIZES = Array.from({ length: 20 }, (_, index) => index + 1);
const NEARBY_TIMES = 8;

/** Dinner today, or tomorrow if it is too late for that. */
const defaultDay = (zone?: string) => addDays(today(zone), clockOf(new Date().toISOString(), zone) < "19:00" ? 0 : 1);

function WaitingList({ people, from, minutes }: { people: number; from: string; minutes: number }) {
  const { id } = useProvider();
  const [joining, setJoining] = useState(false);
  const types = useQuery(() => readTableTypes(id), [id]).data?.filter(offer => offer.state === "open");
  // A party that is larger than every table waits for a combination.
  const offer = types?.find(type => (type.people ?? 0) >= people) ?? types?.at(-1);
  if (!offer) return null;
  const step = offer.slot_minutes ?? 60;
  const begin = addMinutes(from, -((Date.parse(from) / 60_000 - (offer.start_minute ?? 0)) % step));
  const to = addMinutes(begin, Math.ceil(minutes / step) * step);
  return joining ? (
    <TableCheckout mode="waitlist" item={{ offer: offer.id, from: begin, to, people }} />
  ) : (
    <button type="button" onClick={() => setJoining(true)}>
      {t("Wait for a table at this time")}
    </button>
  );
}

interface ResultProps {
  found: Found;
  people: number;
  day: string;
  at: string;
  stale: boolean;
}

function Result({ found, people, day, at, stale }: ResultProps) {
  const { zone, telephone } = useProvider();
  const [{ all }, setQuery] = useQueryString();
  const { obstacle, table } = found;
  // A time between two slots is no choice of a table yet.
  const chosen = table && startOf(table) === Date.parse(at) ? table : undefined;
  const choose = (from: string) => setQuery({ day, time: clockOf(from, zone) });
  const options = all ? found.times : nearest(found.times, at, NEARBY_TIMES);
  const isFinal = obstacle?.reason === "TOO_SMALL";
  return (
    <div class="stack" inert={stale} aria-busy={stale}>
      {obstacle && (
        <p class="notice warning" role="status">
          {noTableText(obstacle, formatClock(at, zone))}{" "}
          {isFinal && telephone && <a href={`tel:${telephone}`}>{telephone}</a>}
        </p>
      )}
      {!isFinal && (
        <div class="stack tight">
          {!chosen && (
            <p>{options.length > 0 ? t("These times are free:") : t("Nothing else is free. Try another day.")}</p>
          )}
          <TableTimes options={options} chosen={chosen} zone={zone} onChoose={choose} />
          {options.length < found.times.length && (
            <button type="button" class="quiet" onClick={() => setQuery({ all: 1 })}>
              {t("Show all times")}
            </button>
          )}
        </div>
      )}
      {chosen && <TableCheckout item={chosen.item} mode={chosen.mode} />}
      {obstacle?.reason === "SOLD_OUT" && <WaitingList people={people} from={at} minutes={found.minutes} />}
    </div>
  );
}

export default function TablePage() {
  const provider = useProvider();
  const { id, zone } = provider;
  const [query, setQuery] = useQueryString();
  const people = /^[1-9]\d{0,2}$/.test(query.people ?? "") ? Number(query.people) : 2;
  const day = isDay(query.day) ? query.day : defaultDay(zone);
  const time = /^([01]\d|2[0-3]):[0-5]\d$/.exec(query.time ?? "")?.[0] ?? "19:00";

  const found = useQuery(
    async () => {
      const at = await readArrival(provider, day, time);
      const [then, wholeDay] = await Promise.all([
        read("/v1/providers/{id}/tables", { id, people, at }),
        read("/v1/providers/{id}/tables", { id, people, day }),
      ]);
      return { people, day, at, found: { ...then, times: wholeDay.times } };
    },
    [id, people, day, time],
    { keepPrevious: true, refreshMs: 30_000 },
  );
  return (
    <Page
      title={t("Book a table at {name}", { name: provider.name })}
      subtitle={<a href={businessUrl(provider)}>{t("Address and opening hours")}</a>}
      class="narrow"
    >
      <div class="card table-search">
        <SelectField
          label={t("Guests")}
          value={people}
          options={[...new Set([...PARTY_SIZES, people])].map(size => [size, String(size)])}
          onChange={size => setQuery({ people: size })}
        />
        <TextField
          label={t("Day")}
          type="date"
          min={today(zone)}
          value={day}
          onChange={next => isDay(next) && setQuery({ day: next })}
        />
        <SelectField
          label={t("Time")}
          value={time}
          options={clocksOn(provider, day, 15, time).map(clock => [clock, formatClock(`${day}T${clock}Z`)])}
          onChange={next => setQuery({ time: next })}
        />
      </div>
      <Loaded query={found}>{data => <Result {...data} stale={found.loading} />}</Loaded>
    </Page>
  );
}

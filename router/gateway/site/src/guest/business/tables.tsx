// The next free times of a restaurant. Each leads to the table's own page, which has other parties and days.
import { read } from "@/api/client";
import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useNavigate, withQuery } from "@/lib/address";
import { clockOf, daysFrom, formatDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { nearest, readArrival, TableTimes } from "@/restaurant/table/times";
import { Loaded } from "@/ui/page";

const PEOPLE = 2;
const SHOWN_TIMES = 8;
const SEARCHED_DAYS = 7;

export function Tables() {
  const provider = useProvider();
  const navigate = useNavigate();
  const { id, zone } = provider;
  const found = useQuery(async () => {
    for (const day of daysFrom(today(zone), SEARCHED_DAYS)) {
      const { times } = await read("/v1/providers/{id}/tables", { id, people: PEOPLE, day });
      if (times.length > 0)
        return { day, options: nearest(times, await readArrival(provider, day, "19:00"), SHOWN_TIMES) };
    }
    return null;
  }, [id]);
  const open = (day: string, from: string) =>
    navigate(withQuery(businessUrl(provider, "/table"), { people: PEOPLE, day, time: clockOf(from, zone) }));
  return (
    <Loaded query={found}>
      {free =>
        free && (
          <section class="stack">
            <h2>{t("Free tables for two on {day}", { day: formatDay(free.day) })}</h2>
            <TableTimes options={free.options} chosen={undefined} zone={zone} onChoose={from => open(free.day, from)} />
          </section>
        )
      }
    </Loaded>
  );
}

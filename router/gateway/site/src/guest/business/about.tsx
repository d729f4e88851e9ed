// How to reach a business, and when it is open.
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { addDays, addMinutes, formatAs, formatClock, formatShortDay, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { WEEKDAYS } from "@/lib/weekly";
import { MapLink } from "@/ui/map-link";
import { Telephone } from "../shared/item-summary";
import { Amount } from "../shared/price-lines";

const A_MONDAY = "2024-01-01";

function hoursText(periods: { from_minute?: number; to_minute?: number }[]): string {
  const clock = (minute: number) => formatClock(addMinutes(A_MONDAY, minute));
  const texts = periods
    .toSorted((a, b) => (a.from_minute ?? 0) - (b.from_minute ?? 0))
    .flatMap(({ from_minute, to_minute }) =>
      from_minute === undefined || to_minute === undefined ? [] : `${clock(from_minute)} – ${clock(to_minute)}`,
    );
  return texts.join("\n") || t("Closed");
}

function Hours({ opening: { times = [], exceptions = [] }, zone }: { opening: Schemas["Opening"]; zone?: string }) {
  const coming = exceptions
    .filter(({ first_day, last_day = first_day }) => last_day >= today(zone))
    .sort((a, b) => a.first_day.localeCompare(b.first_day) || (a.from_minute ?? 0) - (b.from_minute ?? 0));
  if (times.length === 0 && coming.length === 0) return null;
  return (
    <>
      <h2>{t("Opening hours")}</h2>
      <dl class="stack tight business-hours">
        {times.length > 0 &&
          WEEKDAYS.map((weekday, index) => (
            <Amount
              key={weekday}
              label={formatAs(addDays(A_MONDAY, index), { weekday: "long" })}
              amount={hoursText(times.filter(({ days }) => !days?.length || days.includes(weekday)))}
            />
          ))}
        {coming.map(({ first_day, last_day = first_day, ...period }, index) => (
          <Amount
            key={index}
            label={[...new Set([first_day, last_day])].map(day => formatShortDay(day)).join(" – ")}
            amount={hoursText([period])}
          />
        ))}
      </dl>
    </>
  );
}

export function About() {
  const { id, address, telephone, email, opening, zone } = useProvider();
  return (
    <div class="card stack">
      <h2>{t("Contact")}</h2>
      {address && <MapLink address={address} />}
      {telephone && <Telephone number={telephone} />}
      {email && (
        <a class="user-text" href={`mailto:${email.split("@").map(encodeURIComponent).join("@")}`}>
          {email}
        </a>
      )}
      <a class="button no-print" href={`/messages/new?to=${id}`}>
        {t("Send a message")}
      </a>
      {opening && <Hours opening={opening} zone={zone} />}
    </div>
  );
}

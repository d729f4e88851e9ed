// The dates of a quoted series. Those that clash are left out, and any other can be.
import type { Schemas } from "@/api/types";
import { formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Checkbox } from "@/ui/fields";
import { explainObstacle, explainOverrides } from "@/ui/refusals";
import { dotted, whenText } from "../shared/items";

type Series = Schemas["SeriesReply"];

export const skippedDays = ({ dates }: Series) =>
  dates.filter(date => date.skipped || date.obstacle).map(date => date.day);
export const includedCount = (series: Series | undefined) =>
  series ? series.dates.length - skippedDays(series).length : 0;
export const seriesDateText = ({ day, item }: Schemas["SeriesDate"], zone?: string) =>
  item ? whenText(item, undefined, zone) : formatDay(day);

/** Whoever books a series is logged in, so the usual advice to log in would not help. */
function clashText({ item, obstacle }: Schemas["SeriesDate"], unit?: string) {
  if (unit && obstacle?.reason === "SOLD_OUT") return t("The chosen court or room is taken.");
  if (obstacle?.reason !== "NOT_IN_GROUP") return obstacle && explainObstacle(obstacle);
  return item?.rate_plan
    ? t("The members' price does not apply on this date.")
    : t("This needs a membership that is valid on this date.");
}

interface Props {
  series: Series;
  zone: string | undefined;
  unit: string | undefined;
  skip: string[];
  onSkip: (days: string[]) => void;
}

export function SeriesDates({ series: { dates, currency }, zone, unit, skip, onSkip }: Props) {
  const clashes = dates.filter(date => date.obstacle);
  // A season always reaches further than a customer may book.
  const doubtful = dates
    .map(date => ({
      ...date,
      overrides: date.overrides?.filter(reason => reason !== "TOO_FAR_AHEAD" && reason !== "USER_LIMIT"),
    }))
    .filter(date => date.overrides?.length);
  return (
    <>
      {clashes.length > 0 && (
        <div class="notice warning stack tight" role="status">
          <strong>
            {t(
              "{count, plural, one {# date is not possible and is left out:} other {# dates are not possible and are left out:}}",
              { count: clashes.length },
            )}
          </strong>
          {clashes.map(date => (
            <p key={date.day}>{dotted(formatDay(date.item?.from ?? date.day, zone), clashText(date, unit))}</p>
          ))}
        </div>
      )}
      {doubtful.length > 0 && (
        <div class="notice warning stack tight" role="status">
          <strong>{t("Check these dates, and untick those that should not be booked:")}</strong>
          {doubtful.map(date => (
            <p key={date.day}>
              {dotted(formatDay(date.item?.from ?? date.day, zone), explainOverrides(date.overrides ?? []))}
            </p>
          ))}
        </div>
      )}
      <fieldset>
        <legend>{t("Dates")}</legend>
        {dates
          .filter(date => !date.obstacle)
          .map(date => (
            <Checkbox
              key={date.day}
              label={seriesDateText(date, zone)}
              hint={date.total_minor ? money(date.total_minor, currency) : undefined}
              value={!skip.includes(date.day)}
              onChange={on => onSkip(on ? skip.filter(day => day !== date.day) : [...skip, date.day])}
            />
          ))}
      </fieldset>
    </>
  );
}

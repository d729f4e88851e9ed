// Books one time every week, for a guest or at the desk.
import type { ComponentChildren } from "preact";
import { ask, write } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Body } from "@/api/types";
import { addDays, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { SelectField, useDraft } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { useGuestAcceptance } from "../privacy/accept";
import { firstDayOf } from "../shared/items";
import { DayField } from "../shared/wish-fields";
import { includedCount, SeriesDates, skippedDays } from "./dates";

type Request = Body<"post", "/v1/series">;

const USUAL_WEEKS = 10;

interface Props {
  wanted: Pick<Request, "item" | "unit" | "customer">;
  details: Pick<Request, "contact" | "note">;
  zone: string | undefined;
  /** Gets the id of the first booking. */
  onBooked: (id: string) => void;
  children?: ComponentChildren;
}

export function NewSeries({ wanted, details, zone, onBooked, children }: Props) {
  const first = firstDayOf(wanted.item, zone) ?? today(zone);
  const { draft, change } = useDraft({
    last_day: addDays(first, 7 * (USUAL_WEEKS - 1)),
    every_weeks: 1,
    skip: [] as string[],
  });
  const request = { ...wanted, ...draft };
  const query = useQuery(() => ask("/v1/series/quote", {}, request), [request], { keepPrevious: true });
  const quote = query.data;
  const count = includedCount(quote);
  const terms = useGuestAcceptance();
  const book = async () => {
    if (!quote) return;
    const { dates } = await write(
      "post",
      "/v1/series",
      {},
      {
        ...request,
        ...details,
        accepted_terms: await terms.accepted(),
        skip: skippedDays(quote),
        expected_total_minor: quote.total_minor,
      },
    );
    onBooked(dates.find(date => date.reservation)?.reservation ?? "");
  };
  const price = money(quote?.total_minor ?? 0, quote?.currency);
  return (
    <Form
      onSubmit={book}
      disabled={query.loading || count === 0}
      submit={t("{count, plural, one {Book # date} other {Book # dates}} for {price}", { count, price })}
    >
      <div class="guest-fields">
        <SelectField
          label={t("Repeat")}
          value={draft.every_weeks}
          options={[1, 2, 3, 4].map(weeks => [
            weeks,
            t("{weeks, plural, one {Every week} other {Every # weeks}}", { weeks }),
          ])}
          onChange={every_weeks => change({ every_weeks, skip: [] })}
        />
        <DayField
          label={t("Last date")}
          min={first}
          value={draft.last_day}
          onChange={last_day => change({ last_day, skip: draft.skip.filter(day => day <= last_day) })}
        />
      </div>
      <Loaded query={query}>
        {series => (
          <SeriesDates
            series={series}
            zone={zone}
            unit={wanted.unit}
            skip={draft.skip}
            onSkip={skip => change({ skip })}
          />
        )}
      </Loaded>
      {children}
      {terms.fields}
    </Form>
  );
}

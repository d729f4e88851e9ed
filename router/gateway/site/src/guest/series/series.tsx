// The series that a booking belongs to, and the change of this and all later dates. The desk shows it too.
import { useState } from "preact/hooks";
import { ask, read, write } from "@/api/client";
import { useQuery } from "@/api/query";
import type { Reservation } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, useDraft } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { toast } from "@/ui/toast";
import { StageBadge, stageOf } from "../bookings/stage";
import { ItemFields } from "../shared/item-fields";
import type { Expanded, Item } from "../shared/items";
import { Amount } from "../shared/price-lines";
import { lockedUnit, UnitField } from "../times/unit-field";
import { includedCount, SeriesDates, seriesDateText, skippedDays } from "./dates";

interface Props {
  booking: Reservation;
  offers: Expanded["offers"];
  zone: string | undefined;
  urlOf: (id: string) => string;
  mayWaive?: boolean;
}

function ChangeDialog({
  booking,
  offers,
  zone,
  mayWaive,
  present,
  cancel,
  onClose,
}: Props & { present: Item; cancel: boolean; onClose: () => void }) {
  const { id } = booking;
  const offer = offers?.[present.offer];
  const { draft, change, bind } = useDraft<{ item: Item; unit?: string; skip: string[]; waive_fee?: boolean }>({
    item: { ...present, number: undefined, agreed_price_minor: mayWaive ? present.agreed_price_minor : undefined },
    unit: lockedUnit(booking, offers),
    skip: [],
  });
  const [keepTerms, setKeepTerms] = useState(false);
  const mayKeepTerms = mayWaive && !cancel && (draft.item.from !== present.from || draft.item.to !== present.to);
  const request = cancel
    ? { ...draft, item: undefined, unit: undefined, cancel }
    : { ...draft, only_changes: true, usual_terms: (mayKeepTerms && !keepTerms) || undefined };
  const query = useQuery(() => ask("/v1/reservations/{id}/series/quote", { id }, request), [id, request], {
    keepPrevious: true,
  });
  const quote = query.data;
  const count = includedCount(quote);
  const save = async () => {
    if (!quote) return;
    const expected = {
      expected_total_minor: cancel ? undefined : quote.total_minor,
      expected_fee_minor: quote.fee_minor,
    };
    await write("post", "/v1/reservations/{id}/series", { id }, { ...request, ...expected, skip: skippedDays(quote) });
    toast(t("The series has been changed."));
    onClose();
  };
  return (
    <Dialog
      title={cancel ? t("Cancel this and all later dates") : t("Change this and all later dates")}
      onClose={onClose}
    >
      <Form
        onSubmit={save}
        danger={cancel}
        disabled={query.loading || count === 0}
        submit={
          cancel
            ? t("{count, plural, one {Cancel # date} other {Cancel # dates}}", { count })
            : t("{count, plural, one {Change # date} other {Change # dates}}", { count })
        }
      >
        {!cancel && offer && (
          <>
            <ItemFields item={draft.item} offer={offer} zone={zone} onChange={item => change({ item, skip: [] })} />
            <UnitField offer={offer} {...bind("unit")} />
          </>
        )}
        <Loaded query={query}>
          {series => (
            <>
              <SeriesDates
                series={series}
                zone={zone}
                unit={draft.unit}
                skip={draft.skip}
                onSkip={skip => change({ skip })}
              />
              {count < series.dates.length && <p>{t("Dates that are left out stay booked as they are.")}</p>}
              <dl class="notice stack tight">
                {!cancel && <Amount label={t("New total")} amount={money(series.total_minor, series.currency)} />}
                <Amount
                  label={cancel ? t("Cancellation fee") : t("Fee for this change")}
                  amount={money(series.fee_minor, series.currency)}
                />
              </dl>
              {mayKeepTerms && (
                <Checkbox
                  label={t("The guest did not ask for this")}
                  hint={t("Cancelling then costs no more than before, and stays free for as long.")}
                  value={keepTerms}
                  onChange={setKeepTerms}
                />
              )}
              {mayWaive && (draft.waive_fee || series.fee_minor > 0) && (
                <Checkbox label={t("Waive the fee")} {...bind("waive_fee")} />
              )}
            </>
          )}
        </Loaded>
      </Form>
    </Dialog>
  );
}

export function SeriesCard({ id, ...props }: Props & { id: string }) {
  const { booking, zone, urlOf } = props;
  const [open, setOpen] = useState<"change" | "cancel" | undefined>(undefined);
  const query = useQuery(() => read("/v1/series/{id}", { id }), [id]);
  const [present] = booking.items;
  return (
    <section class="card stack" aria-label={t("Series")}>
      <h2>{t("Series")}</h2>
      <p class="muted">
        {t("This booking is one date of a series. Changing or cancelling it leaves the other dates as they are.")}
      </p>
      <Loaded query={query}>
        {({ dates }) => (
          <details>
            <summary>{t("All dates ({count})", { count: dates.length })}</summary>
            <ul class="plain-list stack">
              {dates.map(date => (
                <li key={date.day} class="row between">
                  {date.reservation && date.reservation !== booking.id ? (
                    <a href={urlOf(date.reservation)}>{seriesDateText(date, zone)}</a>
                  ) : (
                    <strong>{seriesDateText(date, zone)}</strong>
                  )}
                  {date.stage && date.stage !== "confirmed" && <StageBadge stage={date.stage} />}
                </li>
              ))}
            </ul>
          </details>
        )}
      </Loaded>
      {stageOf(booking) === "confirmed" && (
        <div class="row no-print">
          <button onClick={() => setOpen("change")}>{t("Change this and all later dates")}</button>
          <button class="danger" onClick={() => setOpen("cancel")}>
            {t("Cancel this and all later dates")}
          </button>
        </div>
      )}
      {open && present && (
        <ChangeDialog {...props} present={present} cancel={open === "cancel"} onClose={() => setOpen(undefined)} />
      )}
    </section>
  );
}

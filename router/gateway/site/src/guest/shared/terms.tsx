// The cancellation terms that the server has dated, in words.
import type { Offer, Schemas } from "@/api/types";
import { addMinutes, clockOf, formatTime } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import "./shared.css";

type Period = Schemas["ReserveCancelPeriod"];

interface Props {
  periods: Period[] | undefined;
  total: number;
  currency: string;
  zone: string | undefined;
  /** Fees leave out extras and city tax. Either of these shows whether a fee is all the rest. */
  lines?: Schemas["ReserveLine"][];
  rate?: { offer: Offer | undefined; plan: string | undefined };
}

function keepsWholePrice(fee: number, { total, lines = [], rate }: Props): boolean {
  const apart = lines.filter(line => !line.voided_at && !line.included && ["extra", "charge"].includes(line.kind));
  const plan = rate?.offer?.rate_plans?.find(({ code }) => code === rate.plan);
  const [step] = plan?.terms?.cancellation ?? rate?.offer?.terms?.cancellation ?? [];
  const isAlwaysWhole = step?.kind === "percent" && step.value === 100 && step.hours_before === undefined;
  return isAlwaysWhole || apart.reduce((sum, line) => sum + line.amount_minor, fee) >= total;
}

/** "Until Friday, 00:00" is often read as Friday night, so midnight is shown as the minute before. */
const deadline = (time: string, zone?: string) =>
  formatTime(clockOf(time, zone) === "00:00" ? addMinutes(time, -1) : time, zone);

function periodText({ fee_minor, ends_at }: Period, isFirst: boolean, props: Props): string {
  const { total, currency, zone } = props;
  const fee = money(fee_minor, currency);
  const time = ends_at && deadline(ends_at, zone);
  if (fee_minor === 0) return time ? t("Free cancellation until {time}", { time }) : t("Free cancellation");
  if (isFirst && fee_minor >= total) return t("Non-refundable");
  if (isFirst && keepsWholePrice(fee_minor, props))
    return t("Non-refundable, except {amount} for extras and local taxes", {
      amount: money(total - fee_minor, currency),
    });
  if (isFirst)
    return time ? t("Cancelling costs {fee} until {time}", { fee, time }) : t("Cancelling costs {fee}", { fee });
  return time ? t("Then it costs {fee} until {time}", { fee, time }) : t("After that, it costs {fee}", { fee });
}

/** The terms that apply now. */
export function TermsLine(props: Props) {
  const first = props.periods?.[0];
  if (!first) return <span class="guest-terms">{t("Cannot be cancelled online")}</span>;
  return (
    <span class={first.fee_minor === 0 ? "guest-terms free" : "guest-terms"}>{periodText(first, true, props)}</span>
  );
}

/** One line, which opens to show the rest. */
export function Terms({ noShow, ...props }: Props & { noShow?: number }) {
  const { periods = [], currency, zone } = props;
  const end = periods.at(-1)?.ends_at;
  const rest = [
    ...periods.slice(1).map(period => periodText(period, false, props)),
    end && t("After {time}, only the business can cancel", { time: deadline(end, zone) }),
    periods.some(period => period.fee_minor > 0) && t("Changing the booking can cost as much as cancelling it"),
    noShow && t("If you do not come, you owe {fee}", { fee: money(noShow, currency) }),
  ].filter(Boolean);
  if (rest.length === 0) return <TermsLine {...props} />;
  return (
    <details class="guest-all-terms">
      <summary>
        <TermsLine {...props} />
      </summary>
      <ul class="plain-list stack tight guest-terms">
        {rest.map((text, index) => (
          <li key={index}>{text}</li>
        ))}
      </ul>
    </details>
  );
}

// Tables by quarter hours, with the covers of each quarter hour above them.
import { useLayoutEffect, useRef } from "preact/hooks";
import type { Provider } from "@/api/types";
import { clockOf, dayOf, formatClock } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { useNow } from "@/lib/timers";
import { clockText } from "../table/times";
import { seatsOf, stageLooks, type Party, type Service } from "./service";
import "./timeline.css";

const QUARTER_MS = 15 * 60_000;

/** Whole hours, from the first opening or guest to the last. */
function shownQuarters({ covers: { day, quarters } }: Service, { opening, zone }: Provider) {
  const periods = opening?.times?.length ? opening.times : [{ from_minute: 17 * 60, to_minute: 23 * 60 }];
  const isOpen = (clock: string) =>
    periods.some(period => clock >= clockText(period.from_minute) && clock < clockText(period.to_minute));
  const used = quarters.map(({ at, seated }) => seated > 0 || dayOf(at, zone) > day || isOpen(clockOf(at, zone)));
  return quarters.slice(Math.floor(used.indexOf(true) / 4) * 4, Math.ceil((used.lastIndexOf(true) + 1) / 4) * 4);
}

interface Props {
  service: Service;
  provider: Provider;
  onOpen: (party: Party) => void;
  /** Absent unless the day is today. */
  onWalkIn?: (table: string) => void;
}

export function Timeline({ service, provider, onOpen, onWalkIn }: Props) {
  const { zone } = provider;

  const now = useNow(60_000);
  const nowLine = useRef<HTMLDivElement>(null);
  const region = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => region.current?.scrollTo((nowLine.current?.offsetLeft ?? 0) - 180, 0), [service.covers.day]);
  const quarters = shownQuarters(service, provider);
  const begin = Date.parse(quarters[0]?.at ?? "");
  const share = (ms: number) => Math.min(1, Math.max(0, (ms - begin) / (quarters.length * QUARTER_MS)));
  const position = ({ from = "", to = "" }: { from?: string; to?: string }) => ({
    left: `${share(Date.parse(from)) * 100}%`,
    width: `calc(${(share(Date.parse(to)) - share(Date.parse(from))) * 100}% - 2px)`,
  });
  const bars = (unit: string | undefined) =>
    service.stays
      .filter(stay => stay.unit === unit && stay.stage !== "no_show")
      .map(stay => {
        const parties = service.parties.filter(party => party.reservation.id === stay.reservation);
        const party = parties.find(({ to }) => Date.parse(to) > Date.parse(stay.from ?? "")) ?? parties[0];
        const [stage, tone = ""] = stageLooks()[stay.stage] ?? [];
        const text = `${party?.name ?? stay.reference}${stay.people ? ` (${stay.people})` : ""}`;
        const label = `${text}, ${formatClock(stay.from ?? "", zone)}, ${unit === undefined ? t("table not assigned") : t("table {table}", { table: unit })}, ${stage}`;
        return (
          <button
            key={`${stay.reservation}/${stay.stay}/${stay.from}`}
            type="button"
            class={`timeline-bar timeline-${tone}`}
            style={position(stay)}
            title={label}
            aria-label={label}
            onClick={() => party && onOpen(party)}
          >
            {text}
          </button>
        );
      });
  const counts = (name: "arriving" | "seated", text: string) => (
    <div class="timeline-row timeline-counts">
      <span class="timeline-name">{text}</span>
      <ol class="timeline-lane plain-list" aria-label={name === "arriving" ? t("Guests arriving") : t("Guests seated")}>
        {quarters.map(quarter => (
          <li
            key={quarter.at}
            class={
              name === "arriving" && quarter.pacing && quarter.arriving >= quarter.pacing ? "timeline-full" : undefined
            }
            aria-hidden={quarter[name] === 0}
          >
            <span class="visually-hidden">{formatClock(quarter.at, zone)}: </span>
            {quarter[name] || ""}
          </li>
        ))}
      </ol>
    </div>
  );
  const unassigned = bars(undefined);
  return (
    <div class="scroll timeline" role="region" aria-label={t("Timeline")} tabIndex={0} ref={region}>
      <div class="timeline-grid" style={{ "--quarters": quarters.length, "--now": share(now) }}>
        <div class="timeline-head">
          <div class="timeline-row timeline-hours">
            <span class="timeline-name" />
            <div class="timeline-lane">
              {quarters.map(({ at }, index) => index % 4 === 0 && <span key={at}>{formatClock(at, zone)}</span>)}
            </div>
          </div>
          {counts("arriving", t("Arriving"))}
          {counts("seated", t("Seated"))}
        </div>
        {service.units.map(unit => {
          const seats = seatsOf(unit, service.types);
          const name = (
            <>
              <strong>{unit.name}</strong>{" "}
              <small>{[seats && t("for {seats}", { seats }), unit.area].filter(Boolean).join(" · ")}</small>
            </>
          );
          return (
            <div class="timeline-row" key={unit.name}>
              {onWalkIn && !unit.removed ? (
                <button
                  type="button"
                  class="timeline-name"
                  title={t("Seat a walk-in at table {table}", { table: unit.name })}
                  onClick={() => onWalkIn(unit.name)}
                >
                  {name}
                </button>
              ) : (
                <span class="timeline-name">{name}</span>
              )}
              <div class="timeline-lane">
                {service.blocks
                  .filter(block => block.unit === unit.name)
                  .map(block => (
                    <span key={block.from} class="timeline-bar timeline-block" style={position(block)}>
                      {t("Blocked: {reason}", { reason: block.reason })}
                    </span>
                  ))}
                {bars(unit.name)}
              </div>
            </div>
          );
        })}
        {unassigned.map(bar => (
          <div class="timeline-row" key={String(bar.key)}>
            <span class="timeline-name">{t("No table")}</span>
            <div class="timeline-lane">{bar}</div>
          </div>
        ))}
        {share(now) > 0 && share(now) < 1 && <div class="timeline-now" ref={nowLine} />}
      </div>
    </div>
  );
}

// The plan's rows. Only the row under a carried stay is drawn again while it moves.
import { Fragment } from "preact";
import { useEffect, useLayoutEffect, useMemo, useRef, useState } from "preact/hooks";
import { staffUrl, useProvider } from "@/api/provider";
import { useNavigate, withQuery } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { lengthText, periodText, stages, unitWord } from "../shared/bookings";
import { isSameRow, useCarry } from "./carry";
import { isMovable, ms, placeOn, shifted, stayKey, stepMs } from "./model";
import type { Axis, Block, Move, PlanOffer, PlanStay, Row } from "./model";
import "./plan.css";

const ROWS_PER_FRAME = 40; // more than fit a screen
const STEP_WIDTH_PX = { night: 58, hour: 44, slot: 22 };

const Padlock = () => (
  <svg viewBox="0 0 12 12" width="11" height="11" aria-hidden="true">
    <path d="M2 5h8v6H2z" fill="currentColor" />
    <path d="M4 5V3.5a2 2 0 0 1 4 0V5" fill="none" stroke="currentColor" stroke-width="1.4" />
  </svg>
);

const periodTexts = new WeakMap<Axis, Map<string, string>>();

/** Hundreds of stays share a few dozen periods, and formatting a date is the most expensive part of a bar. */
function cachedPeriodText(axis: Axis, stay: PlanStay, zone?: string): string {
  const texts = periodTexts.get(axis) ?? new Map<string, string>();
  const key = `${stay.from} ${stay.to}`;
  const text = texts.get(key) ?? periodText(stay, zone);
  periodTexts.set(axis, texts.set(key, text));
  return text;
}

function StayBar({ stay, index, axis }: { stay: PlanStay; index: number; axis: Axis }) {
  const provider = useProvider();
  const name = stay.guest || stay.reference;
  const due = stay.due_minor
    ? t("{amount} due", { amount: money(stay.due_minor, stay.currency) })
    : stay.due_minor === 0 && t("paid");
  const label = [
    name,
    stay.overdue && t("Overdue"),
    due,
    cachedPeriodText(axis, stay, provider.zone),
    stages()[stay.stage].name,
    stay.locked && t("locked"),
    stay.sold_offer && t("other type than booked"),
  ]
    .filter(Boolean)
    .join(", ");
  return (
    <a
      class={`plan-bar plan-${stay.stage}`}
      style={placeOn(axis, stay)}
      href={staffUrl(provider, `/bookings/${stay.reservation}`)}
      aria-label={label}
      title={label}
      tabIndex={-1}
      draggable={false}
      data-index={index}
      data-stay={stayKey(stay)}
    >
      {stay.locked && <Padlock />}
      <span>
        <strong>{name}</strong> {stay.overdue && t("Overdue")} {due}
      </span>
      {isMovable(stay) && ms(stay.to) <= axis.end && <span class="plan-grip" />}
    </a>
  );
}

function Ghost({ move, axis }: { move: Move; axis: Axis }) {
  const element = useRef<HTMLDivElement>(null);
  useEffect(() => element.current?.scrollIntoView({ block: "nearest" }), []);
  return (
    <div ref={element} class="plan-bar plan-ghost" style={placeOn(axis, move)}>
      <span>
        <strong>{move.stay.guest}</strong> {lengthText(move)}
      </span>
    </div>
  );
}

interface RowProps {
  row: Row;
  index: number;
  axis: Axis;
  ghost?: Move;
  onBlock: (block: Block) => void;
}

function UnitRow({ row, index, axis, ghost, onBlock }: RowProps) {
  const provider = useProvider();
  const navigate = useNavigate();
  const { unit, offer } = row;
  const bars = useMemo(
    () => [
      ...(row.unavailable ?? []).map(period => (
        <div
          key={`to ${period.to}`}
          class="plan-unavailable"
          style={placeOn(axis, period)}
          role="img"
          aria-label={`${t("Closed or otherwise in use")}, ${periodText(period, provider.zone)}`}
          title={t("Closed or otherwise in use")}
        />
      )),
      ...row.blocks.map(block => (
        <button
          key={block.from}
          class="plan-bar plan-block"
          style={placeOn(axis, block)}
          tabIndex={-1}
          aria-label={t("{reason}, blocked, {period}", {
            reason: block.reason,
            period: periodText(block, provider.zone),
          })}
          onClick={() => onBlock(block)}
        >
          <span>{block.reason}</span>
        </button>
      )),
      ...row.stays.map((stay, at) => (
        <StayBar key={`${stayKey(stay)} ${stay.from}`} stay={stay} index={at} axis={axis} />
      )),
    ],
    [row],
  );
  const book = (event: MouseEvent & { currentTarget: HTMLElement }) => {
    if (event.target !== event.currentTarget || !unit || unit.removed) return;
    const at = axis.start + (event.offsetX / event.currentTarget.clientWidth) * (axis.end - axis.start);
    const from = shifted(offer.from, Math.floor((at - ms(offer.from)) / stepMs(offer)) * stepMs(offer));
    navigate(withQuery(staffUrl(provider, "/new"), { offer: offer.offer, unit: unit.name, from }));
  };
  return (
    <div
      class="plan-row"
      role="group"
      aria-label={unit ? `${unitWord(provider).Noun} ${unit.name}` : t("Unassigned")}
      data-row={index}
    >
      <div class="plan-name">
        {unit ? <span>{unit.name}</span> : <span class="badge danger">{t("Unassigned")}</span>}
        {unit?.dirty && <span class="badge warning">{t("Dirty")}</span>}
      </div>
      <div class="plan-track" onClick={book}>
        {bars}
        {ghost && <Ghost move={ghost} axis={axis} />}
      </div>
    </div>
  );
}

function FreeRow({ offer, axis }: { offer: PlanOffer; axis: Axis }) {
  const step = stepMs(offer);
  return (
    <div class="plan-row plan-free" role="group" aria-label={t("{name}, free", { name: offer.name })}>
      <div class="plan-name" title={offer.name}>
        <span>{offer.name}</span>
        <small>{t("free")}</small>
      </div>
      <div class="plan-track">
        {offer.free.map((free, index) => {
          const from = shifted(offer.from, index * step);
          return (
            <span
              key={index}
              class={free === 0 ? "plan-full" : undefined}
              style={placeOn(axis, { from, to: shifted(from, step) })}
            >
              {free}
            </span>
          );
        })}
      </div>
    </div>
  );
}

interface Props {
  rows: Row[];
  axis: Axis;
  onDrop: (move: Move) => void;
  onBlock: (block: Block) => void;
}

export function Grid({ rows, axis, onDrop, onBlock }: Props) {
  const provider = useProvider();
  const dropped = useRef<string | undefined>(undefined);
  const { grid, carried, handlers } = useCarry(rows, axis, move => {
    dropped.current = stayKey(move.stay);
    onDrop(move);
  });
  // A stay that has moved is a new element, and the keyboard should go on from there.
  useLayoutEffect(() => {
    if (document.activeElement === document.body && dropped.current)
      grid.current?.querySelector<HTMLElement>(`[data-stay="${dropped.current}"]`)?.focus({ preventScroll: true });
  }, [rows]);
  useLayoutEffect(
    () => grid.current?.querySelector(".plan-current")?.scrollIntoView({ block: "nearest", inline: "nearest" }),
    [],
  );
  const [drawn, setDrawn] = useState(ROWS_PER_FRAME);
  useEffect(() => {
    if (drawn < rows.length) setDrawn(drawn + ROWS_PER_FRAME);
  }, [drawn, rows.length]);
  const step = Math.min(...rows.map(row => stepMs(row.offer)));
  const stepPx = STEP_WIDTH_PX[step >= 86_400_000 ? "night" : step >= 3_600_000 ? "hour" : "slot"];
  const widthPx = Math.max(((axis.end - axis.start) / step) * stepPx, axis.columns.length * STEP_WIDTH_PX.hour);
  return (
    <>
      <div
        ref={grid}
        class="plan"
        role="region"
        aria-label={t("Plan")}
        aria-describedby="plan-keys"
        tabIndex={0}
        {...handlers}
      >
        <div
          style={{ "--plan-columns": String(axis.columns.length), minWidth: `calc(var(--plan-name) + ${widthPx}px)` }}
        >
          <div class="plan-row plan-head">
            <div class="plan-name">{unitWord(provider).Noun}</div>
            <div class="plan-track">
              {axis.columns.map(({ label, marked, current }, index) => (
                <span key={index} class={current ? "plan-current" : marked ? "plan-weekend" : undefined}>
                  {label}
                </span>
              ))}
            </div>
          </div>
          {rows.slice(0, drawn).map((row, index) => (
            <Fragment key={row.unit ? `${row.offer.offer} ${row.unit.name}` : index}>
              {rows[index - 1]?.offer !== row.offer && <FreeRow offer={row.offer} axis={axis} />}
              <UnitRow
                {...{ row, index, axis, onBlock }}
                ghost={carried && isSameRow(carried.row, row) ? carried : undefined}
              />
            </Fragment>
          ))}
        </div>
      </div>
      <p id="plan-keys" class="muted no-print" aria-live="polite">
        {carried
          ? t(
              "{guest} to {unit}, {period}. Arrows move it, Shift and arrows change its length, Enter drops it, Escape cancels.",
              {
                guest: carried.stay.guest ?? t("Booking"),
                unit: carried.row.unit?.name ?? t("no unit"),
                period: periodText(carried, provider.zone),
              },
            )
          : t(
              "Drag a booking or its right edge, or click an empty place to book it. Keyboard: arrows choose a booking, Enter opens it, Space picks it up.",
            )}
      </p>
    </>
  );
}

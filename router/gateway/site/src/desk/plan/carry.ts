// Carrying a stay across the plan, with the pointer or the keyboard.
import { useRef, useState } from "preact/hooks";
import { changesDates, changesUnit, isMovable, ms, shifted, stepMs } from "./model";
import type { Axis, Move, PlanStay, Row } from "./model";

const DRAG_THRESHOLD_PX = 5;
const SCROLL_EDGE_PX = 40;

const arrows: Partial<Record<string, [across: number, down: number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};

/** The stay `steps` later, or with `resize` so much longer. A guest in the house keeps their arrival. */
function moved(move: Move, steps: number, resize: boolean): Move {
  const by = steps * stepMs(move.row.offer);
  const to = shifted(move.to, by);
  if (resize) return ms(to) > ms(move.from) ? { ...move, to } : move;
  return move.stay.stage === "checked_in" ? move : { ...move, from: shifted(move.from, by), to };
}

const barsOf = (element: Element) => Array.from(element.querySelectorAll<HTMLElement>(".plan-bar:not(.plan-ghost)"));

/** Focuses the next bar in the same row, or the nearest one in the next row that has any. */
function focusNeighbour(grid: HTMLElement, bar: HTMLElement | null, [across, down]: [number, number]) {
  const row = bar?.closest("[data-row]");
  if (!bar || !row) return barsOf(grid)[0]?.focus();
  const offset = (other: HTMLElement) => other.offsetLeft - bar.offsetLeft;
  const rows = Array.from(grid.querySelectorAll("[data-row]")).filter(other => barsOf(other).length > 0);
  const next = rows[rows.indexOf(row) + down];
  const candidates = next ? barsOf(next).filter(other => across === 0 || offset(other) * across > 0) : [];
  candidates.sort((a, b) => Math.abs(offset(a)) - Math.abs(offset(b)))[0]?.focus();
}

export function useCarry(rows: Row[], axis: Axis, onDrop: (move: Move) => void) {
  const grid = useRef<HTMLDivElement>(null);
  const dragged = useRef(false);
  const [carried, setCarried] = useState<Move | undefined>(undefined);

  const rowAt = (element: EventTarget | null) =>
    element instanceof Element ? rows[Number(element.closest<HTMLElement>("[data-row]")?.dataset.row)] : undefined;
  const accepts = (row: Row, { row: origin }: Move) =>
    row.unit !== undefined && !row.unit.removed && stepMs(row.offer) === stepMs(origin.offer);
  const pickUp = (element: EventTarget | null): Move | undefined => {
    const row = rowAt(element);
    const index = element instanceof Element ? element.closest<HTMLElement>("[data-index]")?.dataset.index : undefined;
    const stay: PlanStay | undefined = row?.stays[Number(index)];
    return row && stay && isMovable(stay) ? { stay, row, from: stay.from, to: stay.to } : undefined;
  };
  const drop = (move: Move) => {
    setCarried(undefined);
    if (changesDates(move) || changesUnit(move)) onDrop(move);
  };

  function onPointerDown(down: PointerEvent) {
    dragged.current = false;
    const start = pickUp(down.target);
    // A finger scrolls the plan, and opens a stay to change it.
    if (!start || down.button !== 0 || down.pointerType === "touch" || !(down.target instanceof Element)) return;
    const resize = down.target.matches(".plan-grip");
    const track = down.target.closest(".plan-track");
    const xOf = (event: PointerEvent) => event.clientX - (track?.getBoundingClientRect().left ?? 0);
    const stepPx = ((track?.clientWidth ?? 1) * stepMs(start.row.offer)) / (axis.end - axis.start);
    const startX = xOf(down);
    const controller = new AbortController();
    let move = start;
    const onMove = (event: PointerEvent) => {
      dragged.current ||= Math.hypot(event.clientX - down.clientX, event.clientY - down.clientY) > DRAG_THRESHOLD_PX;
      if (!dragged.current) return;
      const over = resize ? undefined : rowAt(document.elementFromPoint(event.clientX, event.clientY));
      const row =
        over &&
        ((over.offer.offer === start.row.offer.offer && over.unit?.name === start.stay.unit) || accepts(over, start))
          ? over
          : move.row;
      move = { ...moved(start, Math.round((xOf(event) - startX) / stepPx), resize), row };
      setCarried(move);
      const { top = 0, bottom = 0 } = grid.current?.getBoundingClientRect() ?? {};
      const direction = Number(event.clientY > bottom - SCROLL_EDGE_PX) - Number(event.clientY < top + SCROLL_EDGE_PX);
      grid.current?.scrollBy(0, direction * 14);
    };
    const end = (event: Event) => {
      if (event instanceof KeyboardEvent && event.key !== "Escape") return;
      controller.abort();
      drop(event.type === "pointerup" ? move : start);
    };
    addEventListener("pointermove", onMove, { signal: controller.signal });
    for (const type of ["pointerup", "pointercancel", "keydown"])
      addEventListener(type, end, { signal: controller.signal });
  }

  /** The click that ends a drag opens nothing. */
  function onClickCapture(event: MouseEvent) {
    if (!dragged.current || event.detail === 0) return;
    event.preventDefault();
    event.stopPropagation();
  }

  function carry(move: Move, [across, down]: [number, number], resize: boolean): Move {
    if (across !== 0) {
      const next = moved(move, across, resize);
      return ms(next.to) > axis.start && ms(next.from) < axis.end ? next : move;
    }
    const at = rows.findIndex(row => isSameRow(row, move.row));
    const onward = down > 0 ? rows.slice(at + 1) : rows.slice(0, Math.max(at, 0)).reverse();
    return { ...move, row: onward.find(row => accepts(row, move)) ?? move.row };
  }

  function onKeyDown(event: KeyboardEvent) {
    const arrow = arrows[event.key];
    const bar = event.target instanceof Element ? event.target.closest<HTMLElement>(".plan-bar") : null;
    if (event.ctrlKey || event.altKey || event.metaKey) return;
    if (carried && arrow) setCarried(carry(carried, arrow, event.shiftKey));
    else if (carried && (event.key === "Enter" || event.key === " ")) drop(carried);
    else if (carried && event.key === "Escape") setCarried(undefined);
    else if (arrow && grid.current) focusNeighbour(grid.current, bar, arrow);
    else if (event.key === " " && pickUp(bar)) setCarried(pickUp(bar));
    else return;
    event.preventDefault();
  }

  const onFocusOut = () => setCarried(undefined);
  return { grid, carried, handlers: { onPointerDown, onClickCapture, onKeyDown, onFocusOut } };
}

/** Rows are made anew whenever the plan is read again. */
export const isSameRow = (a: Row, b: Row) => a === b || (a.unit !== undefined && a.unit.name === b.unit?.name);

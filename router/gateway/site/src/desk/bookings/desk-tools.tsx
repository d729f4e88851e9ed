// "Find a guest" and "New booking", which are on every staff page. Their keys are / and N.
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Provider } from "@/api/types";
import { useNavigate, useQueryString, withQuery } from "@/lib/address";
import { addDays, today } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { useDebounced } from "@/lib/timers";
import { explain } from "@/ui/refusals";
import { bookedPeriodText, readBookings, stages, unitsText, type Booking } from "../shared/bookings";
import "./desk-tools.css";

const MATCHES_MAX = 8;
const OVERDUE_DAYS = 14;

/** One digit can be a room. */
const isWorthFinding = (text: string) => /^\d|../.test(text);

/** Present and future guests are meant most often, and the server finds them without reading the whole history. */
async function findBookings({ id, zone }: Provider, find: string) {
  if (!isWorthFinding(find)) return undefined;
  const since = (days: number) => ({ find, first_day: addDays(today(zone), -days) });
  const [inHouse, coming] = await Promise.all([
    readBookings(id, { ...since(OVERDUE_DAYS), last_day: today(zone), stage: "checked_in" }),
    readBookings(id, since(1), MATCHES_MAX),
  ]);
  const isInRoom = ({ assignments }: Booking) => Number(assignments?.some(one => one.units.includes(find)) ?? 0);
  const current = [...new Map([...inHouse, ...coming].map(one => [one.id, one])).values()].sort(
    (a, b) => isInRoom(b) - isInRoom(a),
  );
  return (current.length > 0 ? current : await readBookings(id, { find }, MATCHES_MAX)).slice(0, MATCHES_MAX);
}

function useShortcuts(keys: Partial<Record<string, () => void>>) {
  useEffect(() => {
    const onKey = (event: KeyboardEvent) => {
      const isTyping = event.target instanceof Element && event.target.closest("input, select, textarea, dialog");
      const action = keys[event.key];
      if (!action || isTyping || event.ctrlKey || event.metaKey || event.altKey) return;
      event.preventDefault();
      action();
    };
    addEventListener("keydown", onKey);
    return () => removeEventListener("keydown", onKey);
  });
}

export function DeskTools({ section }: { section: string }) {
  const provider = useProvider();
  const navigate = useNavigate();
  const input = useRef<HTMLInputElement>(null);
  const list = useId();
  const [text, setText] = useState("");
  const [focused, setFocused] = useState(false);
  const [active, setActive] = useState(0);
  const find = useDebounced(text.trim(), 200);
  const query = useQuery(() => findBookings(provider, find), [provider.id, find]);
  const [{ day }] = useQueryString();
  const newUrl = withQuery(staffUrl(provider, "/new"), section === "tables" ? { table: true, day } : {});
  useShortcuts({ "/": () => input.current?.focus(), n: () => navigate(newUrl) });

  const found = find === text.trim() ? query.data : undefined;
  const isOpen = focused && isWorthFinding(text.trim());
  const choices = [
    ...(found ?? []).map(booking => ({
      url: staffUrl(provider, `/bookings/${booking.id}`),
      title: booking.name,
      details: [
        bookedPeriodText(booking, provider.zone),
        unitsText(booking),
        stages()[booking.stage].name,
        booking.reference,
      ],
    })),
    {
      url: withQuery(staffUrl(provider, "/bookings"), { find: text.trim() }),
      title: t("Show all matching bookings"),
      details: [
        query.error ? explain(query.error) : !found ? t("Searching…") : found.length === 0 && t("Nobody was found."),
      ],
    },
  ];
  const open = (url: string) => {
    setText("");
    input.current?.blur();
    navigate(url);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const step = { ArrowDown: 1, ArrowUp: choices.length - 1 }[event.key];
    const choice = choices[active];
    if (!isOpen) return;
    if (step !== undefined) setActive((active + step) % choices.length);
    else if (event.key === "Enter" && choice) open(choice.url);
    else if (event.key === "Escape") setText("");
    else return;
    event.preventDefault();
  };
  return (
    <div class="row desk-tools">
      <div class="desk-finder" role="search">
        <input
          ref={input}
          role="combobox"
          aria-label={t("Find a guest")}
          aria-keyshortcuts="/"
          aria-expanded={isOpen}
          aria-controls={list}
          aria-activedescendant={isOpen ? `${list}-${active}` : undefined}
          placeholder={t("Find a guest  ( / )")}
          autocomplete="off"
          maxLength={60}
          value={text}
          onInput={event => {
            setText(event.currentTarget.value);
            setActive(0);
          }}
          onFocus={() => setFocused(true)}
          onBlur={() => setFocused(false)}
          onKeyDown={onKeyDown}
        />
        <ul id={list} class="plain-list" role="listbox" aria-label={t("Matching bookings")} hidden={!isOpen}>
          {choices.map(({ url, title, details }, index) => (
            <li
              key={url}
              id={`${list}-${index}`}
              role="option"
              aria-selected={index === active}
              onMouseDown={event => event.preventDefault()}
              onClick={() => open(url)}
            >
              <strong>{title}</strong> <small>{details.filter(Boolean).join(" · ")}</small>
            </li>
          ))}
        </ul>
      </div>
      <a class="button primary" href={newUrl} aria-keyshortcuts="N" title={t("Key: N")}>
        {t("New booking")}
      </a>
    </div>
  );
}

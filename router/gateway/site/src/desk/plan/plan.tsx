// The room plan: rooms by nights, or halls by hours.
import { useEffect, useMemo, useState } from "preact/hooks";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useNavigate, useQueryString, withQuery } from "@/lib/address";
import { addDays, isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { SelectField } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Empty, Loaded, Page } from "@/ui/page";
import { explain } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import type { Offer } from "@/api/types";
import { CloseButton } from "../diary/close-dialog";
import { Closures } from "../diary/closures";
import { stages, unitWord } from "../shared/bookings";
import { DayPicker, useDay, useToday } from "../shared/days";
import { stepMinutes, useOffers } from "../shared/offers";
import { EndBlock } from "./blocks";
import { assignDropped, DropDialog, isHarmless } from "./drop";
import { Grid } from "./grid";
import { hourAxis, nightAxis, readPlan, rowsOf, type Block, type Move } from "./model";

const nightViews = () =>
  [
    [7, t("1 week")],
    [14, t("2 weeks")],
    [28, t("4 weeks")],
  ] as const;
const hourView = () => [1, t("By the hour")] as const;

function PlanPage({ views, unitless }: { views: (readonly [number, string])[]; unitless: Offer[] }) {
  const provider = useProvider();
  const [query, setQuery] = useQueryString();
  const day = useDay();
  const today = useToday();
  const [days] = views.find(([length]) => length === Number(query.days)) ?? views[1] ?? hourView();
  const [dropped, setDropped] = useState<Move | undefined>(undefined);
  const [block, setBlock] = useState<Block | undefined>(undefined);
  // Guests who leave today have their last night yesterday.
  const [first, length] = day === today && days > 1 ? [addDays(day, -1), days + 1] : [day, days];
  const load = async () => ({ day: first, days: length, plan: await readPlan(provider, first, length) });
  const loaded = useQuery(load, [provider.id, first, length], { keepPrevious: true });
  const shown = useMemo(() => {
    if (!loaded.data) return undefined;
    const { day, days, plan } = loaded.data;
    const axis = days === 1 ? hourAxis(day, provider.zone) : nightAxis(day, days, today);
    const offers = plan.offers.filter(({ from }) => (days === 1 ? from?.includes("T") : isDay(from)));
    return { plan, axis, rows: rowsOf(plan, offers, axis) };
  }, [loaded.data, today]);
  const drop = (move: Move) => {
    if (isHarmless(move)) assignDropped(move).catch((error: unknown) => toast(explain(error), { danger: true }));
    else setDropped(move);
  };
  const unnamed = unitless
    .filter(({ quota }) => !shown?.plan.units.some(unit => unit.offer === quota))
    .map(({ name }) => name);
  const word = unitWord(provider);
  const settings = staffUrl(provider, "/settings");
  const actions = (
    <>
      {(["confirmed", "checked_in", "held", "completed"] as const).map(stage => (
        <span key={stage} class={`badge plan-key plan-${stage}`}>
          {stages()[stage].name}
        </span>
      ))}
      <DayPicker step={Math.min(days, 7)} />
      {views.length > 1 && (
        <SelectField label={t("Period")} hideLabel value={days} options={views} onChange={days => setQuery({ days })} />
      )}
      <CloseButton day={day} suggest="unit" />
    </>
  );
  return (
    <Page title={provider.kind === "hotel" ? t("Room plan") : t("Plan")} actions={actions}>
      <Closures />
      <div class="stack tight" aria-busy={loaded.loading}>
        <Loaded query={{ ...loaded, data: shown }}>
          {({ rows, axis }) =>
            rows.length > 0 ? (
              <Grid rows={rows} axis={axis} onDrop={drop} onBlock={setBlock} />
            ) : (
              <Empty>
                <Linked
                  href={settings}
                  text={t(
                    "The plan shows your {nouns} once they have names or numbers. The owner enters them in the <a>settings</a>.",
                    word,
                  )}
                />
              </Empty>
            )
          }
        </Loaded>
        {unnamed.length > 0 && shown?.rows.length ? (
          <small>
            <Linked
              href={settings}
              text={t("Not shown until their {nouns} have names in the <a>settings</a>: {names}.", {
                ...word,
                names: unnamed.join(", "),
              })}
            />
          </small>
        ) : null}
      </div>
      {dropped && <DropDialog move={dropped} onClose={() => setDropped(undefined)} />}
      {block && <EndBlock block={block} onClose={() => setBlock(undefined)} />}
    </Page>
  );
}

function Plan() {
  const query = useOffers();
  // A hotel sells nights, so its plan is read while the offers are still on their way.
  const assumed = useProvider().kind === "hotel" && query.loading ? [] : undefined;
  return (
    <Loaded query={{ ...query, data: query.data ?? assumed }}>
      {offers => {
        const named = offers.filter(offer => offer.units || offer.quota);
        const hourly = named.some(stepMinutes);
        const nightly = !hourly || named.some(offer => offer.bucket_kind === "night");
        const views = [...(nightly ? nightViews() : []), ...(hourly ? [hourView()] : [])];
        return <PlanPage views={views} unitless={offers.filter(offer => !offer.units)} />;
      }}
    </Loaded>
  );
}

/** A club has one calendar, its diary. Old links to its plan lead there. */
export default function PlanOrDiary() {
  const provider = useProvider();
  const navigate = useNavigate();
  const [{ day }] = useQueryString();
  const isClub = provider.kind === "sports_club";
  useEffect(() => {
    if (isClub) navigate(withQuery(staffUrl(provider, "/diary"), { day }), true);
  }, [isClub]);
  return isClub ? null : <Plan />;
}

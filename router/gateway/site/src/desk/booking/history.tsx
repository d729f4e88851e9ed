// Who changed a booking, when, and from what to what.
import { readAll } from "@/api/client";
import { useNames } from "@/api/names";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { counted, nouns } from "@/owner/parts/nouns";
import { Loaded } from "@/ui/page";
import { momentText, periodText, stages, unitWord, type Booking, type Item } from "../shared/bookings";
import { useOffers } from "../shared/offers";

type Entry = Schemas["FolioEntry"];
type Values = Entry["before"];

function lineText({ kind, name, reversal, moved, written_off, amount_minor, currency }: Entry["lines"][number]) {
  const names: Partial<Record<string, string>> = {
    charge: name,
    fee: t("Fee"),
    goodwill: t("Goodwill"),
    payment: written_off ? t("Written off") : moved ? t("Moved between bookings") : t("Payment"),
    refund: moved ? t("Moved between bookings") : t("Refund"),
  };
  const text = `${names[kind]} ${money(Math.abs(amount_minor), currency)}`;
  return names[kind] && (reversal ? t("Taken back: {text}", { text }) : text);
}

function changesOf(entry: Entry, itemText: (item: Item) => string) {
  const aspects: ((values: Values) => string | undefined)[] = [
    values => values.stages?.map(stage => stages()[stage].name).join(", "),
    values => values.items?.map(itemText).join("; "),
    ({ price_minor }) => (price_minor === undefined ? undefined : money(price_minor, entry.currency)),
    ...(["name", "telephone", "email", "venue", "start_time"] as const).map(
      field =>
        ({ contact }: Values) =>
          contact && (contact[field] ?? "–"),
    ),
  ];
  return [
    ...aspects.map(
      text =>
        text(entry.before) !== text(entry.after) && [text(entry.before), text(entry.after)].filter(Boolean).join(" → "),
    ),
    ...entry.lines.map(lineText),
  ].filter(Boolean);
}

export function History({ booking: { id, unit_moves = [], offers } }: { booking: Booking }) {
  const provider = useProvider();
  const others = useOffers().data;
  const query = useQuery(() => readAll("/v1/folios/{about}", { about: id }, page => page.entries), [id]);
  const itemText = (item: Item) => {
    const offer = offers[item.offer] ?? others?.find(other => other.id === item.offer);
    const parts = [
      `${item.quantity ?? 1} × ${offer?.name ?? ""}`,
      periodText(item, provider.zone, offer),
      item.people && counted(item.people, nouns.guest()),
      offer?.rate_plans?.find(({ code }) => code === item.rate_plan)?.name ?? item.rate_plan,
      ...(item.extras ?? []).map(({ code }) => offer?.extras?.find(extra => extra.code === code)?.name ?? code),
      item.tax_exempt && t("{count, number} exempt from city tax", { count: item.tax_exempt }),
    ];
    return parts.filter(Boolean).join(", ");
  };
  const nameOf = useNames();
  const actorText = ({ actor, actor_login, by_customer }: Entry) => {
    if (!actor) return t("automatically");
    if (actor_login ?? by_customer) return actor_login ? nameOf(actor_login) : t("the guest");
    return actor === provider.owner ? t("the owner") : t("account or key {id}", { id: actor.slice(-6) });
  };
  const moves = unit_moves.map(({ at, offer, old_units, new_units }) => {
    const word = offers[offer]?.kind === "table" ? nouns.table() : unitWord(provider);
    const [from, to] = [old_units.join("+"), new_units.join("+")];
    const text = from
      ? t("Moved from {noun} {from} to {noun} {to}", { ...word, from, to })
      : t("Moved to {noun} {to}", { ...word, to });
    return { at, who: "", texts: [text] };
  });
  const rowsOf = (entries: Entry[]) =>
    [
      ...entries
        .filter(entry => entry.provider === provider.id)
        .map(entry => ({ at: entry.at, who: actorText(entry), texts: changesOf(entry, itemText) })),
      ...moves,
    ].sort((a, b) => Date.parse(a.at) - Date.parse(b.at));
  return (
    <section class="card stack desk-history" aria-label={t("History")}>
      <h2>{t("History")}</h2>
      <Loaded query={query}>
        {entries => (
          <ol class="plain-list stack tight">
            {rowsOf(entries).map(({ at, who, texts }, index) => (
              <li key={index} class="user-text">
                <span class="muted">{[momentText(at, provider.zone), who].filter(Boolean).join(" · ")}</span>
                {`\n${texts.join("\n") || t("Changed")}`}
              </li>
            ))}
          </ol>
        )}
      </Loaded>
    </section>
  );
}

// /search/event: the days on which a hall and a band are both free.
import { read } from "@/api/client";
import { businessUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Provider } from "@/api/types";
import { useNavigate, useQueryString, withQuery } from "@/lib/address";
import { addDays, addMinutes, formatDay, formatMinute, isDay, timeAtMinute } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage } from "@/ui/action";
import { Checkbox, SelectField } from "@/ui/fields";
import { Empty, Loaded, Page } from "@/ui/page";
import { useBasket } from "../shared/basket";
import { FreeDays } from "../shared/free-days";
import { dotted, lengthText, stepOf, type Item } from "../shared/items";
import { Amount } from "../shared/price-lines";
import { answerOf, quoteItems } from "../shared/quote";
import { wholeNumber, wishOf } from "../shared/wish";

interface Choice {
  offer: Offer;
  provider: Provider;
  name: string;
}

const HOURS = Array.from({ length: 24 }, (_, hour) => hour);

async function readChoices(kind: Offer["kind"]): Promise<Choice[]> {
  const choices: Choice[] = [];
  let page_token: string | undefined;
  do {
    const page = await read("/v1/offers", { kind, state: "open", partial: true, expand: ["provider"], page_token });
    for (const offer of page.offers) {
      const provider = page.expanded?.providers?.[offer.provider];
      if (provider && (offer.bucket_kind === "night" || stepOf(offer)))
        choices.push({ offer, provider, name: dotted(provider.name, offer.name) });
    }
    page_token = page.page_token;
  } while (page_token);
  return choices.sort((a, b) => a.name.localeCompare(b.name));
}

function Total({ day, items, host }: { day: string; items: Item[]; host: Provider }) {
  const basket = useBasket();
  const navigate = useNavigate();
  const answer = useQuery(() => answerOf(quoteItems(items, { pay_later: true })), [items]);
  const checkOut = () => {
    basket.set(items);
    navigate(businessUrl(host, "/book"));
  };
  return (
    <Loaded query={answer}>
      {({ quote, refusal }) => (
        <div class="card stack">
          {quote && (
            <dl>
              <Amount label={formatDay(day)} amount={money(quote.total_minor, quote.currency)} />
            </dl>
          )}
          <ErrorMessage error={refusal} />
          <button class="primary wide" onClick={checkOut}>
            {t("Continue")}
          </button>
        </div>
      )}
    </Loaded>
  );
}

function Pair({ halls, bands }: { halls: Choice[]; bands: Choice[] }) {
  const [query, change] = useQueryString();
  const chosen = (all: Choice[], id: string | undefined) =>
    all.find(({ offer }) => offer.id === id) ?? all.find(({ provider }) => provider.id === query.provider) ?? all[0];
  const [hall, band] = [chosen(halls, query.hall), chosen(bands, query.band)];
  if (!hall || !band) return <Empty>{t("Nothing can be booked online here at the moment.")}</Empty>;
  const { zone } = hall.provider;
  const day = wishOf(query, zone).from;
  const start = wholeNumber(query.start, 0, 23) ?? 18;
  const hours = wholeNumber(query.hours, 1, 24) ?? 4;
  const from = timeAtMinute(day, start * 60, zone);
  const items = [hall, band].map(({ offer }) =>
    stepOf(offer)
      ? { offer: offer.id, from, to: addMinutes(from, hours * 60) }
      : { offer: offer.id, from: day, to: addDays(day, 1) },
  );
  // An offer that needs approval has no waiting list.
  const withoutList = new Map(
    [hall, band].filter(({ offer }) => offer.policy?.approval).map(({ provider }) => [provider.id, provider.name]),
  );
  const options = (all: Choice[]) => all.map(({ offer, name }) => [offer.id, name] as const);
  return (
    <>
      <div class="card stack">
        <SelectField
          label={t("Hall")}
          options={options(halls)}
          value={hall.offer.id}
          onChange={id => change({ hall: id })}
        />
        <SelectField
          label={t("Band")}
          options={options(bands)}
          value={band.offer.id}
          onChange={id => change({ band: id })}
        />
        {items.some(item => !isDay(item.from)) && (
          <div class="guest-fields">
            <SelectField
              label={t("Start time")}
              options={HOURS.map(hour => [hour, formatMinute(hour * 60)] as const)}
              value={start}
              onChange={next => change({ start: next })}
            />
            <SelectField
              label={t("Duration")}
              options={HOURS.map(hour => [hour + 1, lengthText((hour + 1) * 60)] as const)}
              value={hours}
              onChange={next => change({ hours: next })}
            />
          </div>
        )}
      </div>
      <FreeDays
        day={day}
        allOf={items}
        zone={zone}
        allowsTaken={withoutList.size === 0 && Boolean(query.taken)}
        offersJump
        onChoose={next => change({ from: next })}
      />
      {withoutList.size === 0 && (
        <Checkbox
          label={t("Choose a taken day and wait for it")}
          value={Boolean(query.taken)}
          onChange={taken => change({ taken: taken || undefined })}
        />
      )}
      {[...withoutList].map(([id, name]) => (
        <p key={id} class="muted">
          {t("{name} keeps no waiting list. You can write to them about a taken day.", { name })}{" "}
          <a href={withQuery("/messages/new", { to: id })}>{t("Send a message")}</a>
        </p>
      ))}
      {isDay(query.from) && <Total day={day} items={items} host={hall.provider} />}
    </>
  );
}

export default function Finder() {
  const query = useQuery(() => Promise.all([readChoices("hall"), readChoices("band")]), []);
  return (
    <Page title={t("Find a day for a hall and a band")} class="narrow">
      <Loaded query={query}>{([halls, bands]) => <Pair halls={halls} bands={bands} />}</Loaded>
    </Page>
  );
}

// The time that a guest has tapped: its court, price and terms, and the ways to go on.
import { useState } from "preact/hooks";
import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import type { Offer, Schemas } from "@/api/types";
import { useNavigate, useQueryString } from "@/lib/address";
import { addMinutes } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Dialog } from "@/ui/dialog";
import { SelectField } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { paymentText, QuotedRate } from "../business/offer-card";
import { ContactFields, useContact } from "../checkout/contact";
import { AccountLinks } from "../checkout/summary";
import { NewSeries } from "../series/new-series";
import type { Basket } from "../shared/basket";
import { dotted, hasSessions, sessionMinutes, unitText, whenText, type Item } from "../shared/items";
import { quoteItems } from "../shared/quote";
import { TermsLine } from "../shared/terms";
import { bookingUrl } from "../shared/unfinished";
import { CountField } from "../shared/wish-fields";
import type { GridStart } from "./grids";
import { unitLabel } from "./unit-field";

interface Props {
  offer: Offer;
  start: GridStart;
  units: string[];
  /** Absent for a session. */
  minutes: number | undefined;
  basket: Basket;
}

/** The grid has no item for a time that is sold out, but the waiting list needs one. */
function takenItem({ offer, start: { starts_at: from }, minutes }: Props, zone?: string): Item {
  return { offer: offer.id, from, to: addMinutes(from, minutes ?? sessionMinutes(offer, from, zone) ?? 0) };
}

function Repeat({ item, unit }: { item: Item; unit: string | undefined }) {
  const { zone } = useProvider();
  const { login } = useSession();
  const navigate = useNavigate();
  const form = useContact();
  if (!login)
    return (
      <>
        <p>{t("You need an account for this. Please log in or register.")}</p>
        <AccountLinks />
      </>
    );
  return (
    <NewSeries
      wanted={{ item, unit }}
      details={{ contact: form.contact }}
      zone={zone}
      onBooked={id => {
        form.keepTelephone?.();
        navigate(bookingUrl(id));
      }}
    >
      <ContactFields form={form} />
    </NewSeries>
  );
}

function Bookable({
  offer,
  start,
  units,
  basket,
  option,
  onClose,
}: Props & { option: Schemas["AvailOption"]; onClose: () => void }) {
  const provider = useProvider();
  const navigate = useNavigate();
  const [{ unit: wantedUnit, repeat }, change] = useQueryString();
  const [quantity, setQuantity] = useState(1);
  const unit = quantity === 1 && units.length > 1 ? wantedUnit : undefined;
  const item = { ...option.item, quantity };
  const quote = useQuery(() => quoteItems([item], { unit }), [item, unit], { keepPrevious: true });
  const choices = units.filter((name, index) => name === unit || start.units?.includes(index));
  const isReady = !quote.loading && quote.error === undefined && !basket.isFull;
  const add = () => {
    basket.add(item, unit);
    onClose();
  };
  const checkOut = () => {
    add();
    navigate(businessUrl(provider, "/book"));
  };
  return (
    <>
      {units.length > 1 && (
        <SelectField
          label={unitLabel(offer)}
          value={unit ?? ""}
          options={[["", t("Any")], ...choices.map(name => [name, unitText(name, offer)] as const)]}
          onChange={next => change({ unit: next })}
        />
      )}
      {hasSessions(offer) && (
        <CountField label={t("Places")} value={quantity} max={Math.min(option.free, 30)} onChange={setQuantity} />
      )}
      {repeat ? (
        <Repeat item={item} unit={unit} />
      ) : (
        <>
          <Loaded query={quote}>
            {price => (
              <div class="stack tight">
                <p class="row between">
                  <strong>{offer.rate_plans?.find(({ code }) => code === item.rate_plan)?.name ?? t("Total")}</strong>
                  <span class="guest-price">{money(price.total_minor, price.currency)}</span>
                </p>
                <TermsLine
                  periods={price.cancellation}
                  lines={price.lines}
                  total={price.total_minor}
                  currency={price.currency}
                  zone={provider.zone}
                />
                <small>{dotted(price.mode === "request" && t("On request"), paymentText({ ...price, item }))}</small>
              </div>
            )}
          </Loaded>
          <button class="primary" disabled={!isReady} onClick={checkOut}>
            {t("Continue")}
          </button>
          <div class="row">
            {option.mode === "book" && (
              <button class="grow" onClick={() => change({ repeat: true })}>
                {t("Repeat weekly")}
              </button>
            )}
            <button class="grow" disabled={!isReady} onClick={add}>
              {t("Add another time")}
            </button>
          </div>
        </>
      )}
    </>
  );
}

export function ChoiceDialog(props: Props) {
  const {
    offer,
    start: { option },
    basket,
  } = props;
  const { zone } = useProvider();
  const [, change] = useQueryString();
  const item = option?.item ?? takenItem(props, zone);
  const onClose = () => change({ at: undefined, unit: undefined, repeat: undefined });
  return (
    <Dialog title={offer.name} onClose={onClose}>
      <strong>{whenText(item, offer.kind, zone)}</strong>
      {option ? (
        <Bookable {...props} option={option} onClose={onClose} />
      ) : (
        <QuotedRate offer={offer} item={item} name={t("Standard rate")} basket={basket} />
      )}
    </Dialog>
  );
}

// /staff/PROVIDER/orders/new: an order by telephone, at the counter or at a table.
import { useState } from "preact/hooks";
import { newCustomerId } from "@/api/new-customer";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readBooking, unitsText, type Booking } from "@/desk/shared/bookings";
import { dotted } from "@/guest/shared/items";
import { useNavigate, useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Dialog } from "@/ui/dialog";
import { TextField } from "@/ui/fields";
import { Loaded, Page } from "@/ui/page";
import { handoverOf, quoteRequest, useBasket, useQuote, type Handover } from "../menu/basket";
import { HandoverChoice } from "../menu/handover";
import { useMenu } from "../menu/menu";
import { OrderForm } from "../menu/order-form";
import { Ordering } from "../menu/ordering";
import { advance } from "./advance";

const TABLE_TEXT_MAX = 40;

/** The handovers that are offered to customers do not bind the desk. */
const offered: Handover[] = ["collection", "delivery", "table"];

function NewOrder({ party }: { party?: Booking }) {
  const provider = useProvider();
  const navigate = useNavigate();
  const [customer] = useState(newCustomerId);
  const [finishing, setFinishing] = useState(false);
  const state = useBasket(`desk-basket:${party?.id ?? provider.id}`);
  const { contact = {}, wanted_at } = state.basket;
  const menu = useMenu(provider.id, wanted_at);
  const request = quoteRequest(provider, state.basket, party ? "table" : handoverOf(state.basket, offered));
  const table = party && (unitsText(party) || party.name).slice(0, TABLE_TEXT_MAX);
  const quote = useQuote(request);
  const bind = (name: "name" | "telephone" | "email") => ({
    value: contact[name],
    onChange: (value: string) => state.change({ contact: { ...contact, [name]: value || undefined } }),
  });
  // The order is placed even if this fails, as it does while a prepayment is due. Its page then shows it as new.
  const accept = async (order: { id: string; version: number }) => {
    await advance(order, "accept").catch(() => {});
    navigate(staffUrl(provider, party ? `/tables/${party.id}` : `/orders/${order.id}`), party !== undefined);
  };
  const next = (
    <div class="row">
      <button type="button" class="primary grow" onClick={() => setFinishing(true)}>
        {t("Continue")}
      </button>
      <button type="button" onClick={state.clear}>
        {t("Start again")}
      </button>
    </div>
  );
  return (
    <Page title={t("New order")} subtitle={party && dotted(party.name, t("Table {table}", { table }))}>
      <Loaded query={menu}>
        {data => (
          <Ordering
            menu={data}
            {...{ state, quote, next }}
            top={!party && <HandoverChoice menu={data} state={state} offered={offered} />}
          />
        )}
      </Loaded>
      {finishing && (
        <Dialog title={party ? t("Table {table}", { table }) : t("Who is it for?")} onClose={() => setFinishing(false)}>
          <OrderForm
            {...{ state, request, quote }}
            currency={quote.data?.currency ?? menu.data?.dishes[0]?.currency}
            who={party ? { customer, party: party.id, table, contact: { name: party.name } } : { customer, contact }}
            onPlaced={accept}
          >
            {!party && (
              <>
                <TextField
                  label={t("Name")}
                  autocomplete="off"
                  maxLength={120}
                  required={request.handover !== "table"}
                  {...bind("name")}
                />
                <TextField label={t("Telephone")} type="tel" autocomplete="off" maxLength={40} {...bind("telephone")} />
                <TextField label={t("E-mail")} type="email" autocomplete="off" maxLength={254} {...bind("email")} />
              </>
            )}
          </OrderForm>
        </Dialog>
      )}
    </Page>
  );
}

export default function NewOrderPage() {
  const provider = useProvider();
  const [{ party: id }] = useQueryString();
  const query = useQuery(async () => ({ party: id ? await readBooking(id, provider.id) : undefined }), [id]);
  return <Loaded query={query}>{({ party }) => <NewOrder key={id} party={party} />}</Loaded>;
}

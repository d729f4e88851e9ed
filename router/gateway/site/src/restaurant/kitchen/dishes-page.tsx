// /staff/PROVIDER/dishes: what the kitchen changes during service.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import type { Offer } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField } from "@/ui/fields";
import { Badge, Empty, Loaded, Page, Table } from "@/ui/page";
import { bySection, matches, readMenu, type Dish } from "../menu/menu";
import { readOffers } from "../offers";
import { PauseOrders } from "./pause";
import { StockDialog, stockText } from "./stock-dialog";
import "./dishes.css";

function SoldOutButton({ id, name, choice, isOut }: { id: string; name: string; choice?: string; isOut: boolean }) {
  const text = isOut ? t("Back on sale") : t("Sold out today");
  return (
    <ActionButton
      class={isOut ? "small primary" : "small"}
      label={`${text}: ${name}`}
      onClick={() => write("post", "/v1/offers/{id}/sold-out", { id }, { choice, undo: isOut })}
    >
      {text}
    </ActionButton>
  );
}

function ChoicesDialog({ offer, day, onClose }: { offer: Offer; day: string; onClose: () => void }) {
  return (
    <Dialog title={t("Options of {name}", { name: offer.name })} onClose={onClose}>
      {offer.options
        ?.flatMap(option => option.choices)
        .map(({ name, gone, sold_out_day }) => (
          <div class="row between" key={name}>
            {name}
            {gone ? (
              <Badge>{t("Off the menu")}</Badge>
            ) : (
              <SoldOutButton id={offer.id} name={name} choice={name} isOut={sold_out_day === day} />
            )}
          </div>
        ))}
    </Dialog>
  );
}

type Opened = { id: string; dialog: "stock" | "choices" };

function Row({ offer, dish, day, open }: { offer: Offer; dish?: Dish; day: string; open: (what: Opened) => void }) {
  const { id, name, state } = offer;
  const isOut = offer.dish?.sold_out_day === day;
  const goneChoices = dish?.options?.flatMap(option => option.choices).filter(choice => choice.gone) ?? [];
  const toggle = state === "open" ? t("Take off sale") : t("Put on sale");
  return (
    <tr>
      <td>
        <strong>{name}</strong> {(isOut || dish?.sold_out) && <Badge tone="danger">{t("Sold out")}</Badge>}{" "}
        {state !== "open" && <Badge>{t("Off sale")}</Badge>}{" "}
        {goneChoices.length > 0 && (
          <small>{t("No {choices}", { choices: goneChoices.map(choice => choice.name).join(", ") })}</small>
        )}
      </td>
      <td class="nowrap">
        <SoldOutButton id={id} name={name} isOut={isOut} />{" "}
        {offer.options?.length ? (
          <button
            type="button"
            class="small"
            aria-label={t("Options of {name}", { name })}
            onClick={() => open({ id, dialog: "choices" })}
          >
            {t("Options")}
          </button>
        ) : null}
      </td>
      <td class="nowrap">
        <button type="button" class="small quiet" onClick={() => open({ id, dialog: "stock" })}>
          <span class="visually-hidden">{t("Stock of {name}:", { name })}</span> {stockText(offer)}
        </button>
        {!isOut && dish?.available !== undefined && t("{available} left", { available: dish.available })}
      </td>
      <td class="number">
        <ActionButton
          class="small quiet"
          label={`${toggle}: ${name}`}
          onClick={() => write("put", "/v1/offers/{id}/state", { id }, { state: state === "open" ? "paused" : "open" })}
        >
          {toggle}
        </ActionButton>
      </td>
    </tr>
  );
}

export default function DishesPage() {
  const provider = useProvider();
  const role = useRole();
  const [{ q = "" }, setQuery] = useQueryString();
  const [opened, open] = useState<Opened | undefined>(undefined);
  const query = useQuery(
    async () => {
      const [menu, dishes, quotas] = await Promise.all([
        readMenu(provider.id),
        readOffers(provider.id, "dish"),
        readOffers(provider.id, "quota"),
      ]);
      const offers = new Map(dishes.map(offer => [offer.id, offer]));
      const shared = quotas.filter(quota => dishes.some(dish => dish.quota === quota.id));
      const rows: { section: string; offer: Offer; dish?: Dish }[] = [
        ...shared.map(offer => ({ section: t("Shared ingredients"), offer })),
        ...menu.dishes.flatMap(dish => {
          const offer = offers.get(dish.offer);
          return offer ? [{ section: dish.section ?? t("Other dishes"), offer, dish }] : [];
        }),
      ];
      return { day: menu.day, rows };
    },
    [provider.id],
    { refreshMs: 60_000 },
  );
  const { rows = [], day = "" } = query.data ?? {};
  const shown = rows.filter(row => matches(q, row.offer.name, row.section));
  const offer = rows.find(row => row.offer.id === opened?.id)?.offer;
  const close = () => open(undefined);
  const actions = (
    <>
      <TextField
        label={t("Find a dish")}
        placeholder={t("Find a dish")}
        hideLabel
        type="search"
        value={q}
        onChange={text => setQuery({ q: text })}
      />
      <PauseOrders />
      {role === "owner" && (
        <a class="button" href={staffUrl(provider, "/settings/menu")}>
          {t("Edit the menu")}
        </a>
      )}
    </>
  );
  return (
    <Page title={t("Dishes")} subtitle={t("What is sold out today is back on sale tomorrow.")} actions={actions}>
      <Loaded query={query}>
        {() =>
          shown.length === 0 ? (
            <Empty>{q ? t("No dish matches.") : t("There are no dishes yet.")}</Empty>
          ) : (
            <Table wraps label={t("Dishes by section")}>
              {bySection(shown, row => row.section).map(([section, those]) => (
                <tbody key={section}>
                  <tr>
                    <th class="dishes-section" scope="rowgroup" colSpan={4}>
                      {section}
                    </th>
                  </tr>
                  {those.map(row => (
                    <Row key={row.offer.id} offer={row.offer} dish={row.dish} day={day} open={open} />
                  ))}
                </tbody>
              ))}
            </Table>
          )
        }
      </Loaded>
      {offer && opened?.dialog === "stock" && <StockDialog offer={offer} onClose={close} />}
      {offer && opened?.dialog === "choices" && <ChoicesDialog offer={offer} day={day} onClose={close} />}
    </Page>
  );
}

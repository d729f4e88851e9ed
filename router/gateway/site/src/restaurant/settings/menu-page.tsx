// /staff/PROVIDER/settings/menu
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { businessUrl, staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Advanced } from "@/owner/parts/section";
import { PhotoEditor } from "@/owner/photos/photos";
import { SettingsPage } from "@/owner/settings/frame";
import { ActionButton } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Badge, Empty, Loaded, Table } from "@/ui/page";
import { StockDialog, stockText } from "../kitchen/stock-dialog";
import { allergenText } from "../menu/allergens";
import { bySection, matches } from "../menu/menu";
import { readOffers } from "../offers";
import { ArchiveDialog } from "./archive";
import { DishForm } from "./dish-form";
import { IngredientsDialog } from "./ingredients";
import { raised } from "./rows";
import { SectionsDialog } from "./sections";
import "../kitchen/dishes.css";
import "./settings.css";

const PHOTO_SIDE_MAX = 640;

type Opened = { dialog: "dish" | "stock" | "photos" | "sections" | "ingredients" | "archive"; id?: string };

/** As on the menu, but with the hidden dishes. Ids grow with the time of creation. */
function inSections(dishes: Offer[], listed: string[]): [string, Offer[]][] {
  const position = (offer: Offer) => offer.dish?.position ?? Number.MAX_SAFE_INTEGER;
  const rank = (section: string) =>
    listed.includes(section) ? listed.indexOf(section) : listed.length + (section ? 0 : 1);
  const sorted = [...dishes].sort((a, b) => position(a) - position(b) || (a.id < b.id ? -1 : 1));
  return bySection(sorted, offer => offer.dish?.section).sort(([a], [b]) => rank(a) - rank(b));
}

/** Gives the dishes ascending positions in this order, and changes as few as it can. */
async function reorder(dishes: Offer[], lastMoved: number) {
  let previous = -1;
  for (const [index, { id, dish }] of dishes.entries()) {
    if (index > lastMoved && dish?.position === undefined) return;
    const position = dish?.position !== undefined && dish.position > previous ? dish.position : previous + 1;
    if (position !== dish?.position) await write("patch", "/v1/offers/{id}", { id }, { dish: { position } });
    previous = position;
  }
}

function DishRow({ offer, open, onRaise }: { offer: Offer; open: (what: Opened) => void; onRaise?: () => unknown }) {
  const { id, name, state } = offer;
  const button = (dialog: Opened["dialog"], label: string, text: string) => (
    <button type="button" class="small quiet" aria-label={label} onClick={() => open({ dialog, id })}>
      {text}
    </button>
  );
  return (
    <tr>
      <td class="editor-name">
        {button("dish", t("Edit {name}", { name }), name)}{" "}
        {state !== "open" && <Badge>{state === "paused" ? t("Off sale") : t("Hidden")}</Badge>}
      </td>
      <td class="number">{money(offer.price_minor, offer.currency)}</td>
      <td class="editor-name">
        {offer.dish?.allergens ? (
          <small>{allergenText(offer.dish)}</small>
        ) : (
          <Badge tone="warning">{t("Allergens not stated")}</Badge>
        )}
      </td>
      <td class="number">
        {button("stock", t("Stock of {name}: {stock}", { name, stock: stockText(offer) }), stockText(offer))}
        {button("photos", t("Photo of {name}", { name }), offer.photos?.length ? t("Photo ✓") : t("Photo"))}
        <ActionButton
          class="small quiet"
          label={t("Move up: {name}", { name })}
          disabled={!onRaise}
          onClick={() => onRaise?.()}
        >
          ↑
        </ActionButton>
      </td>
    </tr>
  );
}

export default function MenuSettings() {
  const provider = useProvider();
  const [{ q = "" }, setQuery] = useQueryString();
  const [opened, open] = useState<Opened | undefined>(undefined);
  const query = useQuery(
    () => Promise.all([readOffers(provider.id, "dish"), readOffers(provider.id, "quota")]),
    [provider.id],
  );
  const [dishes = [], quotas = []] = query.data ?? [];
  const grouped = inSections(dishes, provider.menu?.sections ?? []);
  const sections = grouped.map(([section]) => section).filter(Boolean);
  const offer = dishes.find(({ id }) => id === opened?.id);
  const newest = dishes.reduce<Offer | undefined>(
    (found, dish) => (found && found.id > dish.id ? found : dish),
    undefined,
  );
  const onClose = () => open(undefined);
  const button = (dialog: Opened["dialog"], text: string, enabled = true) => (
    <button
      type="button"
      class={dialog === "dish" ? "primary" : undefined}
      disabled={!enabled}
      onClick={() => open({ dialog })}
    >
      {text}
    </button>
  );
  const isShown = (dish: Offer) => matches(q, dish.name, dish.dish?.section);
  const table = (
    <Table wraps label={t("Dishes by section")}>
      {grouped
        .filter(([, rows]) => rows.some(isShown))
        .map(([section, rows]) => (
          <tbody key={section}>
            <tr>
              <th class="dishes-section" scope="rowgroup" colSpan={4}>
                {section || t("No section")}
              </th>
            </tr>
            {rows.map(
              (dish, index) =>
                isShown(dish) && (
                  <DishRow
                    key={dish.id}
                    offer={dish}
                    open={open}
                    onRaise={index > 0 && !q ? () => reorder(raised(rows, index), index - 1) : undefined}
                  />
                ),
            )}
          </tbody>
        ))}
    </Table>
  );
  return (
    <SettingsPage
      title={t("Menu")}
      subtitle={<a href={businessUrl(provider, "/menu")}>{t("See it as a guest")}</a>}
      actions={button("dish", t("Add dish"), query.data !== undefined)}
    >
      <div class="row">
        <TextField
          label={t("Find a dish")}
          placeholder={t("Find a dish")}
          hideLabel
          type="search"
          value={q}
          onChange={text => setQuery({ q: text })}
        />
        {button("sections", t("Sections"), sections.length > 0)}
      </div>
      <Loaded query={query}>
        {() =>
          dishes.some(isShown) ? (
            table
          ) : dishes.length > 0 ? (
            <Empty>{t("No dish matches.")}</Empty>
          ) : (
            <Empty>
              <Linked
                href={staffUrl(provider, "/settings/import")}
                text={t("Add your first dish, or <a>import a spreadsheet</a>.")}
              />
            </Empty>
          )
        }
      </Loaded>
      <Advanced about={t("shared ingredients, archived dishes")}>
        <div class="row">
          {button("ingredients", t("Shared ingredients"), dishes.length > 0)}
          {button("archive", t("Archive"))}
        </div>
      </Advanced>
      {opened?.dialog === "dish" && <DishForm model={newest} {...{ offer, sections, quotas, onClose }} />}
      {opened?.dialog === "stock" && offer && <StockDialog offer={offer} onClose={onClose} />}
      {opened?.dialog === "photos" && offer && (
        <Dialog title={t("Photo of {name}", { name: offer.name })} onClose={onClose}>
          <PhotoEditor of="offer" subject={offer} sideMax={PHOTO_SIDE_MAX} />
        </Dialog>
      )}
      {opened?.dialog === "sections" && <SectionsDialog {...{ sections, dishes, onClose }} />}
      {opened?.dialog === "ingredients" && newest && (
        <IngredientsDialog currency={newest.currency} {...{ quotas, onClose }} />
      )}
      {opened?.dialog === "archive" && <ArchiveDialog kind="dish" onClose={onClose} />}
    </SettingsPage>
  );
}

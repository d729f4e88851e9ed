// The dishes by section, with a search and a filter for allergens. Both are kept in the address.
import { useRef, useState } from "preact/hooks";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Dialog } from "@/ui/dialog";
import { TextField } from "@/ui/fields";
import { Badge, Empty, Photo } from "@/ui/page";
import { AllergenChecks, allergenNames, allergenText, isAllergen } from "./allergens";
import { countOf, type Line } from "./basket";
import { DishDialog } from "./dish-dialog";
import { bySection, matches, suits, type Dish } from "./menu";

const FEW_PORTIONS = 5;

function DishRow({ dish, count, onChoose }: { dish: Dish; count: number; onChoose: () => void }) {
  const { name, available } = dish;
  return (
    <li class="menu-dish">
      <div class="menu-dish-text">
        <h3>
          {count > 0 && <span class="menu-count">{count} × </span>}
          {name}
        </h3>
        {dish.description && <p class="muted user-text">{dish.description}</p>}
        <small>{allergenText(dish)}</small>
        <p class="row">
          <strong>{money(dish.price_minor, dish.currency)}</strong>
          {dish.orderable && available !== undefined && available <= FEW_PORTIONS && (
            <Badge tone="warning">{t("Only {count} left.", { count: available })}</Badge>
          )}
        </p>
      </div>
      {dish.photo && <Photo photo={dish.photo} />}
      {dish.orderable ? (
        <button type="button" class="menu-add" aria-label={t("Add {name}", { name })} onClick={onChoose}>
          +
        </button>
      ) : (
        <Badge>{dish.sold_out ? t("Sold out") : t("Not available")}</Badge>
      )}
    </li>
  );
}

interface Props {
  dishes: Dish[];
  lines: Line[];
  onAdd: (line: Line) => void;
}

export function DishList({ dishes, lines, onAdd }: Props) {
  const [{ q = "", without = "" }, setQuery] = useQueryString();
  const [opened, setOpened] = useState<string | undefined>(undefined);
  const [filtering, setFiltering] = useState(false);
  const list = useRef<HTMLDivElement>(null);
  const avoided = without.split(",").filter(isAllergen);
  const shown = dishes.filter(dish => matches(q, dish.name, dish.description, dish.section) && suits(avoided, dish));
  const sections = bySection(shown, dish => dish.section);
  const title = (section: string) => section || (sections.length > 1 ? t("Other dishes") : t("Menu"));
  const openedDish = dishes.find(dish => dish.offer === opened);
  const choose = ({ offer, name, options }: Dish) =>
    options?.length ? setOpened(offer) : onAdd({ offer, name, quantity: 1 });
  const jump = (index: number) => {
    const heading = list.current?.querySelectorAll<HTMLElement>("section > h2")[index];
    heading?.scrollIntoView();
    heading?.focus({ preventScroll: true });
  };
  const search = (text: string) => {
    setQuery({ q: text });
    if (list.current && list.current.getBoundingClientRect().top < 0) list.current.scrollIntoView();
  };
  return (
    <div class="stack" ref={list}>
      <div class="menu-tools">
        <div class="menu-search">
          <TextField
            label={t("Search the menu")}
            placeholder={t("Search the menu")}
            hideLabel
            type="search"
            value={q}
            onChange={search}
          />
          <button type="button" onClick={() => setFiltering(true)}>
            {t("Allergens")}
            {avoided.length > 0 && ` (${avoided.length})`}
          </button>
        </div>
        {sections.length > 1 && (
          <nav class="menu-sections" aria-label={t("Sections")}>
            {sections.map(([section], index) => (
              <button key={section} type="button" class="small" onClick={() => jump(index)}>
                {title(section)}
              </button>
            ))}
          </nav>
        )}
      </div>
      {avoided.length > 0 && (
        <p class="notice info">
          {t("Showing dishes without {list}. Dishes that do not state their allergens are hidden.", {
            list: avoided.map(allergen => allergenNames()[allergen]).join(", "),
          })}
        </p>
      )}
      {shown.length === 0 && <Empty>{t("No dish matches your search.")}</Empty>}
      {sections.map(([section, rows]) => (
        <section key={section} class="menu-section">
          <h2 tabIndex={-1}>{title(section)}</h2>
          <ul class="plain-list">
            {rows.map(dish => (
              <DishRow
                key={dish.offer}
                dish={dish}
                count={countOf(lines.filter(line => line.offer === dish.offer))}
                onChoose={() => choose(dish)}
              />
            ))}
          </ul>
        </section>
      ))}
      {openedDish && (
        <DishDialog
          dish={openedDish}
          avoided={avoided}
          onAdd={line => onAdd({ offer: openedDish.offer, name: openedDish.name, ...line })}
          onClose={() => setOpened(undefined)}
        />
      )}
      {filtering && (
        <Dialog title={t("Allergens")} onClose={() => setFiltering(false)}>
          <AllergenChecks
            label={t("Hide dishes that contain")}
            value={avoided}
            onChange={next => setQuery({ without: next.join(",") })}
          />
          <button type="button" class="primary" onClick={() => setFiltering(false)}>
            {t("{count, plural, one {Show # dish} other {Show # dishes}}", { count: shown.length })}
          </button>
        </Dialog>
      )}
    </div>
  );
}

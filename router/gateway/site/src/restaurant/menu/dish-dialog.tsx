// The options of a dish, before it goes into the basket.
import { useId, useState } from "preact/hooks";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Photo } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { allergenText, type Allergen } from "./allergens";
import type { Line } from "./basket";
import { isFreeOf, type Dish } from "./menu";
import { Stepper } from "./stepper";

type Option = Schemas["OfferOption"];

function rule({ least = 0, most = 1 }: Option): string {
  if (least === most) return t("Choose {count}", { count: most });
  return least === 0 ? t("Optional, up to {most}", { most }) : t("Choose {least} to {most}", { least, most });
}

const chosenOf = (option: Option, chosen: string[]) => option.choices.filter(({ name }) => chosen.includes(name));

interface ChoicesProps {
  option: Option;
  currency: string;
  avoided: Allergen[];
  chosen: string[];
  onChange: (chosen: string[]) => void;
}

function Choices({ option, currency, avoided, chosen, onChange }: ChoicesProps) {
  const group = useId();
  const { least = 0, most = 1 } = option;
  const taken = chosenOf(option, chosen).map(({ name }) => name);
  const toggle = (name: string) => {
    if (taken.includes(name)) onChange(chosen.filter(other => other !== name));
    else onChange([...chosen.filter(other => most > 1 || !taken.includes(other)), name]);
  };
  return (
    <fieldset>
      <legend>
        {option.name} <small>{rule(option)}</small>
      </legend>
      {option.choices.map(choice => (
        <label class="check" key={choice.name}>
          <input
            type={least === 1 && most === 1 ? "radio" : "checkbox"}
            name={group}
            checked={taken.includes(choice.name)}
            disabled={!taken.includes(choice.name) && (choice.gone || (most > 1 && taken.length >= most))}
            onChange={() => toggle(choice.name)}
          />
          <span>
            {choice.name}
            {choice.allergens?.length !== 0 && (
              <small class={isFreeOf(avoided, choice) ? undefined : "menu-avoided"}> {allergenText(choice)}</small>
            )}
          </span>
          {choice.gone ? t("Sold out") : choice.price_minor ? `+ ${money(choice.price_minor, currency)}` : ""}
        </label>
      ))}
    </fieldset>
  );
}

interface Props {
  dish: Dish;
  avoided: Allergen[];
  onAdd: (line: Omit<Line, "offer" | "name">) => void;
  onClose: () => void;
}

export function DishDialog({ dish, avoided, onAdd, onClose }: Props) {
  const [chosen, setChosen] = useState<string[]>([]);
  const [quantity, setQuantity] = useState(1);
  const [tried, setTried] = useState(false);
  const options = dish.options ?? [];
  const open = options.find(option => chosenOf(option, chosen).length < (option.least ?? 0));
  const add = () => {
    if (open) return setTried(true);
    const names = options.flatMap(option => chosenOf(option, chosen)).map(({ name }) => name);
    onAdd({ quantity, options: names.length > 0 ? names : undefined });
    onClose();
  };
  return (
    <Dialog title={dish.name} onClose={onClose}>
      {dish.photo && <Photo photo={dish.photo} />}
      <div class="stack tight">
        {dish.description && <p class="user-text">{dish.description}</p>}
        <small>{allergenText(dish)}</small>
        <strong>{money(dish.price_minor, dish.currency)}</strong>
      </div>
      <Form
        class="menu-dish-form"
        onSubmit={add}
        submit={t("Add to basket")}
        buttons={<Stepper name={dish.name} value={quantity} min={1} onStep={step => setQuantity(quantity + step)} />}
      >
        {options.map(option => (
          <Choices key={option.name} {...{ option, avoided, chosen }} currency={dish.currency} onChange={setChosen} />
        ))}
        {tried && open && <ErrorMessage error={new InputError(`${open.name}: ${rule(open)}`)} />}
      </Form>
    </Dialog>
  );
}

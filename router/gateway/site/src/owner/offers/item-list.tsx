// A list inside an offer, such as its extras, whose entries are edited in a dialog.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Table } from "@/ui/page";
import { type Noun } from "../parts/nouns";
import { Section } from "../parts/section";
import { newCode } from "../parts/words";

interface Coded {
  code: string;
  name: string;
}

export interface EditorProps<Item> {
  item: Item | undefined;
  onSave: (values: Omit<Item, "code">) => Promise<void>;
}

interface Props<Item> {
  noun: Noun;
  help: string;
  items: Item[];
  max: number;
  footer?: ComponentChildren;
  describe: (item: Item) => string;
  onChange: (items: Item[]) => Promise<unknown>;
  children: (props: EditorProps<Item>) => ComponentChildren;
}

export function ItemList<Item extends Coded>({
  noun,
  help,
  items,
  max,
  footer,
  describe,
  onChange,
  children,
}: Props<Item>) {
  const [editing, setEditing] = useState<{ item?: Item } | undefined>(undefined);
  const onSave = async (values: Omit<Item, "code">) => {
    const saved = { ...values, code: editing?.item?.code } as Item;
    saved.code ??= newCode(saved.name, items);
    const exists = items.some(({ code }) => code === saved.code);
    await onChange(exists ? items.map(item => (item.code === saved.code ? saved : item)) : [...items, saved]);
    setEditing(undefined);
  };
  const remove = async ({ code, name }: Item) => {
    const question = {
      title: t("Delete {name}?", { name }),
      text: t("Existing bookings keep it."),
      button: t("Delete {noun}", noun),
    };
    if (await confirm({ ...question, danger: true })) await onChange(items.filter(item => item.code !== code));
  };
  const add =
    items.length < max ? (
      <button onClick={() => setEditing({})}>{t("New {noun}", noun)}</button>
    ) : (
      <small>{t("You have the most that are possible: {max}.", { max })}</small>
    );
  return (
    <Section title={noun.Nouns} help={help} action={add}>
      {items.length > 0 && (
        <Table wraps label={t("List of {nouns}", noun)}>
          <tbody>
            {items.map(item => (
              <tr key={item.code}>
                <th scope="row">{item.name}</th>
                <td>{describe(item)}</td>
                <td class="owner-actions">
                  <ActionButton
                    class="small"
                    label={t("Edit {name}", { name: item.name })}
                    onClick={() => setEditing({ item })}
                  >
                    {t("Edit")}
                  </ActionButton>
                  <ActionButton
                    class="small danger"
                    label={t("Delete {name}", { name: item.name })}
                    onClick={() => remove(item)}
                  >
                    {t("Delete")}
                  </ActionButton>
                </td>
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      {footer && <div class="row">{footer}</div>}
      {editing && (
        <Dialog title={editing.item?.name ?? t("New {noun}", noun)} wide onClose={() => setEditing(undefined)}>
          {children({ item: editing.item, onSave })}
        </Dialog>
      )}
    </Section>
  );
}

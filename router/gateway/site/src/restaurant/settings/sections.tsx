// The order and the names of the menu's sections.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { TextField } from "@/ui/fields";
import { raised, replaced } from "./rows";

export function SectionsDialog({
  sections,
  dishes,
  onClose,
}: {
  sections: string[];
  dishes: Offer[];
  onClose: () => void;
}) {
  const { id } = useProvider();
  const [rows, setRows] = useState(sections.map(name => ({ before: name, name })));
  // Each dish's section is fixed now, so that saving again after a failure does not rename it twice.
  const [members] = useState(dishes.map(dish => ({ id: dish.id, before: dish.dish?.section })));
  const save = async () => {
    const names = new Map(rows.map(({ before, name }) => [before, name.trim()]));
    await write("patch", "/v1/providers/{id}", { id }, { menu: { sections: [...new Set(names.values())] } });
    for (const dish of members) {
      const section = names.get(dish.before ?? "");
      if (section && section !== dish.before)
        await write("patch", "/v1/offers/{id}", { id: dish.id }, { dish: { section } });
    }
    onClose();
  };
  return (
    <Dialog title={t("Sections")} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save sections")}>
        <p class="muted">{t("To add a section, type its name in a dish.")}</p>
        {rows.map(({ before, name }, index) => (
          <div class="editor-row" key={before}>
            <TextField
              label={t("Name of {before}", { before })}
              hideLabel
              maxLength={120}
              required
              value={name}
              onChange={next => setRows(replaced(rows, index, { name: next }))}
            />
            <button
              type="button"
              aria-label={t("Move up: {before}", { before })}
              disabled={index === 0}
              onClick={() => setRows(raised(rows, index))}
            >
              {t("Move up")}
            </button>
          </div>
        ))}
      </Form>
    </Dialog>
  );
}

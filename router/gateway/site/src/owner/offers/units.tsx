// An offer's named rooms or courts, and how many of them are sold.
import { useState } from "preact/hooks";
import { readAll, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer, Schemas } from "@/api/types";
import { addDays } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { NumberField, TextField, useDraft } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toastReply } from "@/ui/toast";
import { removeUnit } from "../parts/ask-first";
import { counted, type Noun } from "../parts/nouns";
import { FormSection, Section } from "../parts/section";
import { hasDates, unitNoun } from "../parts/words";
import { startOfDay } from "./basics";
import { checkedUnitName, unitNames } from "./offers";

type Unit = Schemas["Unit"];

function UnitDialog({ unit, noun, onClose }: { unit: Unit; noun: Noun; onClose: () => void }) {
  const params = { provider: useProvider().id, unit: unit.name };
  const { draft, bind } = useDraft({ name: unit.name, area: unit.area ?? "", most: unit.most_people || undefined });
  const save = async () => {
    const values = { name: checkedUnitName(draft.name), area: draft.area, most_people: draft.most ?? 0 };
    await write("patch", "/v1/providers/{provider}/units/{unit}", params, values);
    onClose();
  };
  const remove = async () => {
    const text = t("Its future bookings move to another {noun} of this type.", noun);
    if (
      !(await confirm({
        title: t("Remove {noun} {name}?", { ...noun, name: unit.name }),
        text,
        button: t("Remove {noun}", noun),
        danger: true,
      }))
    )
      return;
    if (await removeUnit(params)) onClose();
  };
  const removeButton = (
    <ActionButton class="danger" onClick={remove}>
      {t("Remove")}
    </ActionButton>
  );
  return (
    <Dialog title={`${noun.Noun} ${unit.name}`} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save")} buttons={removeButton}>
        <TextField label={t("Number or name")} required maxLength={40} {...bind("name")} />
        <TextField label={t("Floor or area")} maxLength={40} {...bind("area")} />
        <NumberField
          label={t("Most guests")}
          hint={t("Only if it holds fewer than its type.")}
          min={1}
          {...bind("most")}
        />
      </Form>
    </Dialog>
  );
}

export function Capacity({ offer }: { offer: Offer }) {
  const { zone } = useProvider();
  const { draft, bind } = useDraft<{ capacity?: number; first: string; last: string }>({ first: "", last: "" });
  const save = () => {
    const { capacity = 0, first, last } = draft;
    if (last && !first) throw new InputError(t("Enter the first day too, or leave both days empty."));
    const range = first
      ? { from: startOfDay(offer, first, zone), to: startOfDay(offer, addDays(last || first, 1), zone) }
      : {};
    return write("put", "/v1/offers/{id}/capacity", { id: offer.id }, { capacity, ...range });
  };
  return (
    <FormSection
      title={t("Number on sale")}
      help={t("You normally sell {units}. Change that for good, or only for some days.", {
        units: counted(offer.capacity, unitNoun(offer)),
      })}
      onSave={save}
    >
      <div class="owner-fields">
        <NumberField label={t("New number")} required {...bind("capacity")} />
        {hasDates(offer) && (
          <TextField label={t("First day")} hint={t("Empty: for good.")} type="date" {...bind("first")} />
        )}
        {hasDates(offer) && <TextField label={t("Last day")} type="date" min={draft.first} {...bind("last")} />}
      </div>
    </FormSection>
  );
}

export function Units({ offer }: { offer: Offer }) {
  const noun = unitNoun(offer);
  const [editing, setEditing] = useState<Unit | undefined>(undefined);
  const { draft, bind, change } = useDraft({ names: "", area: "" });
  const params = { provider: offer.provider, offer: offer.id };
  const query = useQuery(() => readAll("/v1/providers/{provider}/units", params, page => page.units), [offer.id]);
  const add = async () => {
    const units = unitNames(draft.names).map(name => ({ name, area: draft.area || undefined }));
    const { unassigned, warning } = await write("post", "/v1/offers/{offer}/units", { offer: offer.id }, { units });
    change({ names: "" });
    toastReply(
      { warning },
      t("A portal has guests without a booking here. Check that they still have a room."),
      sentences(
        t("{units} added.", { units: counted(units.length, noun) }),
        unassigned && t("Bookings without a {noun}: {count}.", { ...noun, count: unassigned }),
      ),
    );
  };
  const help = offer.units
    ? t("Each booking gets one of these {nouns}. Choose one to rename or remove it.", noun)
    : t(
        "Name your {nouns} to see them in the plan. Add all of them at once: their number becomes the number on sale.",
        noun,
      );
  return (
    <>
      <Section title={noun.Nouns} help={help}>
        <Loaded query={query}>
          {units => (
            <div class="row">
              {units
                .filter(unit => !unit.removed)
                .map(unit => (
                  <button key={unit.name} onClick={() => setEditing(unit)}>
                    {unit.name} {unit.area && <small>{unit.area}</small>}
                  </button>
                ))}
            </div>
          )}
        </Loaded>
        <Form onSubmit={add} submit={t("Add {nouns}", noun)}>
          <div class="owner-fields">
            <TextField
              label={t("New {nouns}", noun)}
              hint={t("Such as 101-108, 201, Garden.")}
              required
              {...bind("names")}
            />
            <TextField label={t("Their floor or area")} maxLength={40} {...bind("area")} />
          </div>
        </Form>
      </Section>
      {editing && <UnitDialog unit={editing} noun={noun} onClose={() => setEditing(undefined)} />}
    </>
  );
}

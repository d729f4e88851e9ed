// Taking a room out of sale, and putting it back.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { addDays, addMinutes, isDay, timeAt, today } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { SelectField, TextField, useDraft } from "@/ui/fields";
import { toast } from "@/ui/toast";
import { periodText, unitWord, type Period } from "../shared/bookings";
import { PeriodFields } from "../shared/period-fields";
import { overlaps, stayKey, stepMs, type Block, type Plan } from "./model";
import "../shared/desk.css";

export function NewBlock({ plan, day, onClose }: { plan: Plan; day: string; onClose: () => void }) {
  const provider = useProvider();
  const word = unitWord(provider);
  const units = plan.units.filter(unit => !unit.removed);
  const offerOf = (name: string) =>
    plan.offers.find(({ offer }) => offer === units.find(unit => unit.name === name)?.offer);
  const first = day > today(provider.zone) ? day : today(provider.zone);
  const noon = timeAt(first, "12:00", provider.zone);
  const { draft, bind, change } = useDraft<{ unit: string; reason: string; nights: Period; hours: Period }>({
    unit: units[0]?.name ?? "",
    reason: "",
    nights: { from: first, to: addDays(first, 1) },
    hours: { from: noon, to: addMinutes(noon, 60) },
  });
  const offer = offerOf(draft.unit);
  const kind = isDay(offer?.from) ? "nights" : "hours";
  const stays = plan.stays.filter(
    stay => stay.unit === draft.unit && stay.stage !== "completed" && overlaps(stay, draft[kind]),
  );
  const block = async () => {
    const body = { unit: draft.unit, reason: draft.reason.trim(), ...draft[kind] };
    const { moved } = await write("post", "/v1/offers/{offer}/blocks", { offer: offer?.offer ?? "" }, body);
    toast(
      sentences(
        t("{Noun} {unit} is blocked.", { ...word, unit: draft.unit }),
        moved && t("{moved, plural, one {# booking} other {# bookings}} moved.", { moved }),
      ),
    );
    onClose();
  };
  return (
    <Dialog title={t("Block a {noun}", word)} onClose={onClose}>
      <Form onSubmit={block} submit={t("Block")}>
        <SelectField
          label={word.Noun}
          options={units.map(({ name }) => [name, `${name}: ${offerOf(name)?.name}`] as const)}
          {...bind("unit")}
        />
        <div class="desk-fields">
          <PeriodFields
            period={draft[kind]}
            step={offer && stepMs(offer) / 60_000}
            labels={[t("From"), t("On sale again")]}
            onChange={period => change({ [kind]: period })}
          />
        </div>
        {stays.map(stay => (
          <p key={stayKey(stay)} class="notice warning user-text">
            {t("{guest} has this {noun}, {period}.", {
              ...word,
              guest: stay.guest ?? stay.reference,
              period: periodText(stay, provider.zone),
            })}{" "}
            {stay.locked || stay.stage === "checked_in"
              ? t("Move this booking first.")
              : t("The booking moves to another one if it can.")}
          </p>
        ))}
        <TextField label={t("Reason")} required maxLength={200} placeholder={t("Repair")} {...bind("reason")} />
      </Form>
    </Dialog>
  );
}

export function EndBlock({ block, onClose }: { block: Block; onClose: () => void }) {
  const provider = useProvider();
  const { offer, unit, from = "", to = "" } = block;
  const day = today(provider.zone);
  const unblock = async (at: string, keep_earlier: boolean) => {
    await write("post", "/v1/offers/{offer}/unblock", { offer }, { unit, at, keep_earlier });
    toast(t("{Noun} {unit} is on sale again.", { ...unitWord(provider), unit }));
    onClose();
  };
  const endToday = isDay(from) && from < day && day < to && (
    <ActionButton onClick={() => unblock(day, true)}>{t("End it today")}</ActionButton>
  );
  return (
    <Dialog title={t("{Noun} {unit} is blocked", { ...unitWord(provider), unit })} onClose={onClose}>
      <Form onSubmit={() => unblock(from, false)} submit={t("Remove the block")} buttons={endToday}>
        <p class="user-text">
          {periodText(block, provider.zone)}: {block.reason}
        </p>
        {block.calendar && (
          <p class="notice warning">
            {t("This comes from a portal's calendar. Cancel it there, or it will come back.")}
          </p>
        )}
      </Form>
    </Dialog>
  );
}

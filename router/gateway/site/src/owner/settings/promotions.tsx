import { useState } from "preact/hooks";
import { read, write } from "@/api/client";
import { isVenue, useProvider } from "@/api/provider";
import { usePages, useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { addDays, dayOf, formatDay, timeAt } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ActionButton, Form } from "@/ui/action";
import { likelyCurrency } from "@/ui/currency";
import { confirm, Dialog } from "@/ui/dialog";
import { Checkbox, MoneyField, NumberField, SelectField, TextField, useDraft } from "@/ui/fields";
import { PagedList, Table } from "@/ui/page";
import { readAnyOffer } from "../offers/offers";
import { Section } from "../parts/section";
import { SettingsPage } from "./frame";

type Promotion = Schemas["Promotion"];

/** The days on which guests can enter the code. */
const daysOf = ({ starts_at, ends_at }: Partial<Promotion>, zone: string | undefined) => ({
  starts: starts_at ? dayOf(starts_at, zone) : "",
  ends: ends_at ? dayOf(new Date(Date.parse(ends_at) - 1).toISOString(), zone) : "",
});

function PromotionDialog({ stored, onClose }: { stored: Partial<Promotion>; onClose: () => void }) {
  const { id: provider, zone } = useProvider();
  const hasFood = !isVenue(useProvider()) || stored.discount?.for_orders;
  const offer = useQuery(() => readAnyOffer(provider), [provider]);
  const currency = stored.discount?.currency ?? offer.data?.currency ?? likelyCurrency();
  const days = daysOf(stored, zone);
  const kind: "amount" | "percent" = stored.discount?.amount_minor ? "amount" : "percent";
  const { code, name, max_uses } = stored;
  const { draft, bind } = useDraft({ code, name, max_uses, ...stored.discount, ...days, kind });
  const save = async () => {
    const { starts, ends, percent, amount_minor } = draft;
    const size = draft.kind === "percent" ? { percent } : { amount_minor, currency };
    await write(
      "put",
      "/v1/providers/{provider}/promotions/{code}",
      { provider, code: draft.code?.trim() ?? "" },
      {
        name: draft.name || undefined,
        discount: {
          ...size,
          first_day: draft.first_day || undefined,
          last_day: draft.last_day || undefined,
          for_orders: draft.for_orders || undefined,
        },
        starts_at: starts === days.starts ? stored.starts_at : starts ? timeAt(starts, "00:00", zone) : undefined,
        ends_at: ends === days.ends ? stored.ends_at : ends ? timeAt(addDays(ends, 1), "00:00", zone) : undefined,
        max_uses: draft.max_uses,
        version: stored.version ?? 0,
      },
    );
    onClose();
  };
  return (
    <Dialog title={stored.code ?? t("New promotion code")} onClose={onClose}>
      <Form onSubmit={save} submit={t("Save code")} disabled={offer.loading}>
        <div class="owner-fields">
          <TextField
            label={t("Code")}
            required
            disabled={Boolean(stored.code)}
            minLength={3}
            maxLength={24}
            placeholder="SPRING"
            {...bind("code")}
          />
          <TextField label={t("Name on the bill")} maxLength={120} {...bind("name")} />
          <SelectField<typeof kind>
            label={t("Discount")}
            options={[
              ["percent", t("A percentage")],
              ["amount", t("An amount per booking")],
            ]}
            {...bind("kind")}
          />
          {draft.kind === "percent" ? (
            <NumberField label={t("Percent off")} required min={1} max={100} {...bind("percent")} />
          ) : (
            <MoneyField label={t("Amount off")} required currency={currency} {...bind("amount_minor")} />
          )}
          <TextField label={t("Can be entered from")} type="date" {...bind("starts")} />
          <TextField label={t("Can be entered until")} type="date" min={draft.starts} {...bind("ends")} />
          <TextField label={t("For visits from")} type="date" {...bind("first_day")} />
          <TextField label={t("For visits until")} type="date" min={draft.first_day} {...bind("last_day")} />
          <NumberField label={t("Most uses")} hint={t("Empty dates and uses mean no limit.")} {...bind("max_uses")} />
        </div>
        {hasFood && (
          <Checkbox
            label={t("Also for food orders")}
            hint={t("It reduces the dishes, but not the delivery fee or the tip.")}
            {...bind("for_orders")}
          />
        )}
      </Form>
    </Dialog>
  );
}

const span = (what: string, from?: string, to?: string) =>
  from || to
    ? [what, from && t("from {date}", { date: formatDay(from) }), to && t("until {date}", { date: formatDay(to) })]
        .filter(Boolean)
        .join(" ")
    : "";

function Row({ promotion, onEdit }: { promotion: Promotion; onEdit: () => void }) {
  const { id: provider, zone } = useProvider();
  const { code, discount, uses, max_uses } = promotion;
  const { starts, ends } = daysOf(promotion, zone);
  const limits = [span(t("Book"), starts, ends), span(t("Visit"), discount.first_day, discount.last_day)].filter(
    Boolean,
  );
  const remove = async () => {
    const text = t("Bookings that have it keep their discount.");
    if (await confirm({ title: t("Delete {code}?", { code }), text, button: t("Delete code"), danger: true }))
      await write("delete", "/v1/providers/{provider}/promotions/{code}", { provider, code });
  };
  return (
    <tr>
      <th scope="row">{code}</th>
      <td>{discount.percent ? `${discount.percent}%` : money(discount.amount_minor ?? 0, discount.currency)}</td>
      <td>
        {limits.join("; ") || t("Always")}
        {discount.for_orders && `; ${t("also for food orders")}`}
      </td>
      <td class="nowrap" data-label={t("Used")}>
        {max_uses === undefined ? uses : t("{uses} of {max_uses}", { uses, max_uses })}
      </td>
      <td class="owner-actions">
        <ActionButton class="small" label={t("Edit {code}", { code })} onClick={onEdit}>
          {t("Edit")}
        </ActionButton>
        <ActionButton class="small danger" label={t("Delete {code}", { code })} onClick={remove}>
          {t("Delete")}
        </ActionButton>
      </td>
    </tr>
  );
}

export default function PromotionsPage() {
  const provider = useProvider().id;
  const [editing, setEditing] = useState<Partial<Promotion> | undefined>(undefined);
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/providers/{provider}/promotions", { provider, page_token });
      return { ...page, rows: page.promotions };
    },
    [provider],
  );
  return (
    <SettingsPage
      title={t("Promotion codes")}
      actions={
        <button class="primary" onClick={() => setEditing({})}>
          {t("New code")}
        </button>
      }
    >
      <Section title={t("Your codes")} help={t("Guests enter a code when they book.")}>
        <PagedList pages={pages} empty={t("No promotion codes yet.")}>
          {promotions => (
            <Table wraps label={t("Codes")}>
              <thead>
                <tr>
                  <th>{t("Code")}</th>
                  <th>{t("Discount")}</th>
                  <th>{t("Valid")}</th>
                  <th>{t("Used")}</th>
                  <th class="owner-actions">{t("Actions")}</th>
                </tr>
              </thead>
              <tbody>
                {promotions.map(promotion => (
                  <Row key={promotion.code} promotion={promotion} onEdit={() => setEditing(promotion)} />
                ))}
              </tbody>
            </Table>
          )}
        </PagedList>
      </Section>
      {editing && <PromotionDialog stored={editing} onClose={() => setEditing(undefined)} />}
    </SettingsPage>
  );
}

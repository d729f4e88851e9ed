// Connects a portal, or changes a connection.
import { readAll, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Offer } from "@/api/types";
import { t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Checkbox, MoneyField, SelectField, TextField, useDraft } from "@/ui/fields";
import { askFirst } from "../parts/ask-first";
import { type Calendar, ExportAddress, newKey } from "./address";

interface Draft {
  name: string;
  offer: string;
  unit: string;
  url: string;
  closes: boolean;
  price: number | undefined;
}

type Bind = ReturnType<typeof useDraft<Draft>>["bind"];

const draftOf = (calendar: Partial<Calendar>): Draft => ({
  name: calendar.name ?? "",
  offer: calendar.offer ?? "",
  unit: calendar.unit ?? "",
  url: calendar.url ?? "",
  closes: !calendar.ignore_blocks,
  price: calendar.price_minor || undefined,
});

const settingsOf = ({ name, url, closes, price }: Draft) => ({
  name: name.trim(),
  url: url.trim(),
  ignore_blocks: !closes,
  price_minor: price ?? 0,
});

function ImportFields({ bind, offer }: { bind: Bind; offer: Offer | undefined }) {
  return (
    <>
      <TextField
        label={t("The portal's calendar link")}
        type="url"
        maxLength={1000}
        placeholder="https://"
        hint={t("On the portal, look for “Export calendar”. Leave this empty to send your dates only.")}
        {...bind("url")}
      />
      <Checkbox
        label={t("Close dates that are blocked on the portal")}
        hint={t("Switch this off if the portal has a notice period, or sells only a few months ahead.")}
        {...bind("closes")}
      />
      {offer && (
        <MoneyField
          label={t("Price per night")}
          currency={offer.currency}
          hint={t("Calendars have no prices. Leave this empty if the portal collects the money.")}
          {...bind("price")}
        />
      )}
    </>
  );
}

interface ConnectProps {
  offers: Offer[];
  onClose: () => void;
  onConnected: (calendar: Calendar) => void;
}

export function ConnectDialog({ offers, onClose, onConnected }: ConnectProps) {
  const { id: provider } = useProvider();
  const { draft, change, bind } = useDraft({ ...draftOf({ offer: offers[0]?.id }), key: newKey() });
  const { offer, unit, key } = draft;
  const units = useQuery(
    () => readAll("/v1/providers/{provider}/units", { provider, offer }, page => page.units),
    [provider, offer],
  );
  const rooms = (units.data ?? []).map(({ name }) => [name, name] as const);
  async function connect() {
    const body = { ...settingsOf(draft), provider, offer, unit: unit || undefined, key };
    onConnected(await write("post", "/v1/calendars", {}, body));
  }
  return (
    <Dialog title={t("Connect a portal")} onClose={onClose}>
      <Form submit={t("Connect")} onSubmit={connect} disabled={units.loading}>
        <TextField label={t("Portal")} required maxLength={60} placeholder={t("Airbnb")} {...bind("name")} />
        <SelectField
          label={t("Room type")}
          options={offers.map(({ id, name }) => [id, name] as const)}
          value={offer}
          onChange={next => change({ offer: next, unit: "" })}
        />
        {rooms.length > 0 && (
          <SelectField label={t("Room")} options={[["", t("Any room of this type")], ...rooms]} {...bind("unit")} />
        )}
        <ImportFields bind={bind as Bind} offer={offers.find(({ id }) => id === offer)} />
      </Form>
    </Dialog>
  );
}

const unbookedQuestion = () => ({
  title: t("Put the portal's nights on sale again?"),
  risk: t("The portal has closed dates, or guests without a booking here. These nights would no longer be kept."),
  button: t("Put them on sale"),
});

interface EditProps {
  calendar: Calendar;
  offer: Offer | undefined;
  title: string;
  onClose: () => void;
}

export function PortalDialog({ calendar, offer, title, onClose }: EditProps) {
  const { id } = calendar;
  const { draft, bind } = useDraft(draftOf(calendar));
  async function save() {
    const settings = settingsOf(draft);
    const send = (ask_first?: true) => write("patch", "/v1/calendars/{id}", { id }, { ...settings, ask_first });
    const stopsImport = calendar.url && !settings.url;
    if (!(await (stopsImport ? askFirst(send, unbookedQuestion()) : send()))) return false;
    onClose();
  }
  async function disconnect() {
    const text = t("Its bookings stay, but no longer follow the portal, and the portal no longer learns of yours.");
    if (!(await confirm({ title: t("Disconnect {title}?", { title }), text, button: t("Disconnect"), danger: true })))
      return;
    const send = (ask_first?: true) => write("delete", "/v1/calendars/{id}", { id, ask_first });
    if (await askFirst(send, unbookedQuestion())) onClose();
  }
  return (
    <Dialog title={title} onClose={onClose}>
      <p class="notice info">
        {t(
          "On the portal, choose “Import calendar” and enter this link. It shows which nights are taken, without names.",
        )}
      </p>
      <ExportAddress calendar={calendar} label={t("Your link for the portal")} />
      <Form
        submit={t("Save")}
        onSubmit={save}
        buttons={<ActionButton onClick={disconnect}>{t("Disconnect")}</ActionButton>}
      >
        <TextField label={t("Portal")} required maxLength={60} {...bind("name")} />
        <ImportFields bind={bind} offer={offer} />
      </Form>
    </Dialog>
  );
}

// Exports or erases one guest's data, and shows who has done so.
import { useState } from "preact/hooks";
import { read } from "@/api/client";
import { useNames } from "@/api/names";
import { staffUrl, useProvider } from "@/api/provider";
import { usePages, useQuery } from "@/api/query";
import type { Order, Reservation, Result, Schemas } from "@/api/types";
import { erasePersonalData, erasureWarning, readPersonalData } from "@/guest/privacy/personal-data";
import { formatDay, formatTime } from "@/lib/dates";
import { downloadJson } from "@/lib/download";
import { t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { confirm } from "@/ui/dialog";
import { Checkbox, TextField } from "@/ui/fields";
import { Loaded, PagedList, Table } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";
import { Section } from "../parts/section";
import { SettingsPage } from "../settings/frame";

const MATCHES_MAX = 1000;

async function findGuest(provider: string, find: string) {
  const rows: (Reservation | Order)[] = [];
  for (const path of find ? (["/v1/reservations", "/v1/orders"] as const) : []) {
    let page_token: string | undefined;
    do {
      const page: Result<"get", typeof path> = await read(path, { provider, find, page_token });
      rows.push(...("orders" in page ? page.orders : page.reservations));
      if (rows.length > MATCHES_MAX) throw new InputError(t("There are too many matches. Enter more of the name."));
      page_token = page.page_token;
    } while (page_token);
  }
  return rows;
}

function Matches({ rows }: { rows: (Reservation | Order)[] }) {
  const { id: provider, zone } = useProvider();
  const [left, setLeft] = useState<Record<string, boolean>>({});
  const ids = rows.map(({ id }) => id).filter(id => !left[id]);
  const save = async () => {
    const all = [];
    for (const id of ids) all.push(await readPersonalData(id, provider));
    downloadJson(all, "guest");
  };
  const erase = async () => {
    const title = t("Erase the selected ({count})", { count: ids.length });
    if (!(await confirm({ title, text: erasureWarning(), button: t("Erase for good"), danger: true }))) return;
    const refusals: unknown[] = [];
    for (const id of ids) await erasePersonalData(id).catch((error: unknown) => refusals.push(error));
    if (refusals.length > 0) throw refusals[0];
    toast(t("The details are erased."));
  };
  if (rows.length === 0) return <p>{t("No booking or order matches.")}</p>;
  return (
    <>
      {rows.map(({ id, contact, created_at }) => (
        <Checkbox
          key={id}
          label={[contact?.name, contact?.email, contact?.telephone, formatDay(created_at, zone)]
            .filter(Boolean)
            .join(" · ")}
          value={!left[id]}
          onChange={value => setLeft({ ...left, [id]: !value })}
        />
      ))}
      <div class="row">
        <ActionButton disabled={ids.length === 0} onClick={save}>
          {t("Export the selected ({count})", { count: ids.length })}
        </ActionButton>
        <ActionButton class="danger" disabled={ids.length === 0} onClick={erase}>
          {t("Erase the selected ({count})", { count: ids.length })}
        </ActionButton>
      </div>
    </>
  );
}

function OneGuest() {
  const { id } = useProvider();
  const [text, setText] = useState("");
  const [find, setFind] = useState("");
  const query = useQuery(() => findGuest(id, find), [id, find]);
  return (
    <Section title={t("Export or erase one guest")} help={t("Untick the bookings and orders of other people.")}>
      <Form onSubmit={() => setFind(text.trim())} submit={t("Search")}>
        <TextField
          label={t("Name, e-mail or telephone")}
          type="search"
          required
          minLength={2}
          maxLength={120}
          value={text}
          onChange={setText}
        />
      </Form>
      {find && <Loaded query={query}>{rows => <Matches rows={rows} />}</Loaded>}
    </Section>
  );
}

function Entry({
  entry: { action, at, actor, actor_login, reservation, order, rows = 0 },
  nameOf,
}: {
  nameOf: (login: string) => string;
  entry: Schemas["PrivacyEntry"];
}) {
  const provider = useProvider();
  return (
    <tr>
      <td>{formatTime(at, provider.zone)}</td>
      <td>
        {actor_login
          ? nameOf(actor_login)
          : actor === provider.owner
            ? t("The main owner")
            : t("Account or API key …{id}", { id: actor.slice(-6) })}
      </td>
      <td>
        {action === "list_export" ? (
          t("Exported a list (rows: {rows})", { rows })
        ) : (
          <a href={staffUrl(provider, order ? `/orders/${order}` : `/bookings/${reservation}`)}>
            {action === "guest_export" ? t("Exported a guest's details") : t("Erased a guest's details")}
          </a>
        )}
      </td>
    </tr>
  );
}

function Log() {
  const nameOf = useNames();
  const { id } = useProvider();
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/providers/{id}/privacy-log", { id, page_token });
      return { ...page, rows: page.entries };
    },
    [id],
  );
  return (
    <Section title={t("Exports and erasures")}>
      <PagedList pages={pages} empty={t("Nobody has exported or erased guests' data.")}>
        {entries => (
          <Table wraps label={t("Guests' data")}>
            <thead>
              <tr>
                <th>{t("Time")}</th>
                <th>{t("Login")}</th>
                <th>{t("Action")}</th>
              </tr>
            </thead>
            <tbody>
              {entries.map((entry, index) => (
                <Entry nameOf={nameOf} key={index} entry={entry} />
              ))}
            </tbody>
          </Table>
        )}
      </PagedList>
    </Section>
  );
}

export default function GuestData() {
  return (
    <SettingsPage title={t("Guests' data")}>
      <OneGuest />
      <Log />
    </SettingsPage>
  );
}

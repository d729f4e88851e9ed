import { useState } from "preact/hooks";
import { readAll, write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { FailedTasks } from "@/admin/failed-tasks";
import { t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Checkbox, TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Badge, Empty, Loaded, Table } from "@/ui/page";
import { useLinkStopped } from "../parts/link";
import { CopyField, Section } from "../parts/section";
import { SettingsPage } from "./frame";

type Hook = Schemas["Hook"];
type Kind = NonNullable<Hook["kinds"]>[number];

const kinds = (): [Kind, string][] => [
  ["reservation", t("Bookings")],
  ["order", t("Orders")],
  ["payment", t("Payments")],
  ["offer", t("Offers and prices")],
  ["provider", t("Business details")],
  ["members", t("Staff")],
];
const kindName = (kind: Kind) => kinds().find(([known]) => known === kind)?.[1] ?? kind;

function NewHook({ onClose, onAdded }: { onClose: () => void; onAdded: (hook: Hook) => void }) {
  const provider = useProvider().id;
  const { draft, bind, change } = useDraft<{ url: string; kinds: Kind[] }>({ url: "", kinds: [] });
  const add = async () =>
    onAdded(
      await write(
        "post",
        "/v1/hooks",
        {},
        { provider, url: draft.url.trim(), kinds: draft.kinds.length > 0 ? draft.kinds : undefined },
      ),
    );
  return (
    <Dialog title={t("New webhook")} onClose={onClose}>
      <Form onSubmit={add} submit={t("Add webhook")}>
        <TextField
          label="URL"
          type="url"
          hint={t("The operator of this site must allow its host.")}
          placeholder="https://"
          required
          maxLength={500}
          {...bind("url")}
        />
        <fieldset>
          <legend>{t("Send only these events")}</legend>
          {kinds().map(([kind, name]) => (
            <Checkbox
              key={kind}
              label={name}
              value={draft.kinds.includes(kind)}
              onChange={on =>
                change({ kinds: on ? [...draft.kinds, kind] : draft.kinds.filter(other => other !== kind) })
              }
            />
          ))}
          <small>{t("With none ticked, it gets all events.")}</small>
        </fieldset>
      </Form>
    </Dialog>
  );
}

function HookRow({ hook, onSecret }: { hook: Hook; onSecret: () => void }) {
  const { id, provider, url } = hook;
  const stopped = useLinkStopped(id, hook.maker !== undefined);
  const off = stopped || hook.disabled_at !== undefined;
  const remove = async () => {
    if (await confirm({ title: t("Delete this webhook?"), text: url, button: t("Delete webhook"), danger: true }))
      await write("delete", "/v1/hooks/{id}", { id });
  };
  const enable = () => write("post", "/v1/hooks", {}, { id, provider, url, kinds: hook.kinds });
  return (
    <tr>
      <th scope="row" class="user-text">
        {url}{" "}
        {off && (
          <Badge tone="warning">
            {stopped ? t("Off: its maker has lost access") : t("Off: it answered “410 Gone”")}
          </Badge>
        )}{" "}
        {!hook.maker && <Badge>{t("Maker unknown")}</Badge>}
      </th>
      <td>{hook.kinds?.map(kindName).join(", ") ?? t("All events")}</td>
      <td class="owner-actions">
        {off && (
          <ActionButton class="small" label={t("Switch on {url}", { url })} onClick={enable}>
            {t("Switch on")}
          </ActionButton>
        )}
        <ActionButton class="small" label={t("Secret of {url}", { url })} onClick={onSecret}>
          {t("Secret")}
        </ActionButton>
        <ActionButton class="small danger" label={t("Delete {url}", { url })} onClick={remove}>
          {t("Delete")}
        </ActionButton>
      </td>
    </tr>
  );
}

export default function WebhooksPage() {
  const provider = useProvider().id;
  const [dialog, setDialog] = useState<"new" | Hook | undefined>(undefined);
  const query = useQuery(() => readAll("/v1/hooks", { provider }, page => page.hooks), [provider]);
  const close = () => setDialog(undefined);
  const help = (
    <>
      <Linked
        href="/docs#events"
        target="_blank"
        text={t(
          "A webhook tells another program, such as your accounts, about each change. Its developer finds the format in the <a>API reference</a>. A webhook stops when its maker is no longer an owner. One whose maker is unknown works until you delete it.",
        )}
      />
    </>
  );
  return (
    <SettingsPage
      title={t("Webhooks")}
      actions={
        <button class="primary" onClick={() => setDialog("new")}>
          {t("New webhook")}
        </button>
      }
    >
      <Section title={t("Your webhooks")} help={help}>
        <Loaded query={query}>
          {hooks =>
            hooks.length === 0 ? (
              <Empty>{t("No webhooks yet.")}</Empty>
            ) : (
              <Table wraps label={t("List of webhooks")}>
                <tbody>
                  {hooks.map(hook => (
                    <HookRow key={hook.id} hook={hook} onSecret={() => setDialog(hook)} />
                  ))}
                </tbody>
              </Table>
            )
          }
        </Loaded>
      </Section>
      <FailedTasks provider={provider} />
      {dialog === "new" && <NewHook onClose={close} onAdded={setDialog} />}
      {typeof dialog === "object" && (
        <Dialog title={t("Signing secret")} onClose={close}>
          <CopyField
            label={t("Secret")}
            hint={t("With it, {url} checks that a delivery comes from here.", { url: dialog.url })}
            rows={2}
            value={dialog.secret ?? ""}
          />
        </Dialog>
      )}
    </SettingsPage>
  );
}

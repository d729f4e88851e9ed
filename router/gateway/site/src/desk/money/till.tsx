// The till: the open shift with its takings, closing it, and the closed shifts.
import { Fragment } from "preact";
import { useState } from "preact/hooks";
import { isRefusal, read, readAll, write } from "@/api/client";
import { useNames } from "@/api/names";
import { useProvider } from "@/api/provider";
import { usePages, useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { formatTime } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { MoneyField, useDraft } from "@/ui/fields";
import { Badge, Empty, Loaded, Page, PagedList, Table } from "@/ui/page";
import { InputError } from "@/ui/refusals";
import { methodName } from "./methods";
import "./folio.css";

type Shift = Schemas["TillShift"];

function Clerk({ of: { clerk, login } }: { of: Pick<Shift, "clerk" | "login"> }) {
  const { owner } = useProvider();
  const nameOf = useNames();
  if (!clerk) return <>–</>;
  return (
    <>
      {login
        ? nameOf(login)
        : clerk === owner
          ? t("The main owner")
          : t("Account or API key …{id}", { id: clerk.slice(-6) })}
    </>
  );
}

function Takings({ shift, title }: { shift: Shift; title: string }) {
  const columns = [
    ["received_minor", t("Received")],
    ["refunded_minor", t("Refunded")],
    ["reversed_minor", t("Taken back")],
    ["amount_minor", t("Takings")],
  ] as const;
  const sums = [
    [t("Left by the last shift"), shift.inherited_minor],
    [t("Float"), shift.float_minor],
    [t("Cash takings"), shift.cash_minor],
    [t("Expected cash"), shift.expected_minor],
    [t("Counted cash"), shift.counted_minor],
    [t("Difference ## in the till"), shift.difference_minor],
    [t("Float for the next shift"), shift.next_float_minor],
  ] as const;
  return (
    <>
      {shift.lines.length > 0 && (
        <Table wraps label={title}>
          <thead>
            <tr>
              <th>{t("Clerk")}</th>
              <th>{t("Payment method")}</th>
              {columns.map(([name, head]) => (
                <th key={name} class="number">
                  {head}
                </th>
              ))}
            </tr>
          </thead>
          <tbody>
            {shift.lines.map((line, index) => (
              <tr key={index}>
                <td>
                  <Clerk of={line} />
                </td>
                <td>{methodName(line)}</td>
                {columns.map(([name, head]) => (
                  <td key={name} class="number" data-label={head}>
                    {money(line[name], shift.currency)}
                  </td>
                ))}
              </tr>
            ))}
          </tbody>
        </Table>
      )}
      <dl class="folio-sums">
        {sums.map(
          ([name, minor]) =>
            minor !== undefined && (
              <Fragment key={name}>
                <dt>{name}</dt>
                <dd>{money(minor, shift.currency)}</dd>
              </Fragment>
            ),
        )}
      </dl>
    </>
  );
}

function CloseShift({ shift, onClose }: { shift: Shift; onClose: () => void }) {
  const { provider, currency } = shift;
  // The version at which counting began. The shift itself follows the event feed.
  const [version, setVersion] = useState<number | undefined>(shift.version);
  const { draft, bind } = useDraft<Partial<Pick<Shift, "float_minor" | "counted_minor" | "next_float_minor">>>({
    float_minor: shift.float_minor,
  });
  const close = async () => {
    const body = { ...draft, counted_minor: draft.counted_minor ?? 0, currency, version: version ?? shift.version };
    await write("post", "/v1/providers/{provider}/shifts/close", { provider }, body).catch((error: unknown) => {
      if (isRefusal(error, "BAD_RANGE"))
        throw new InputError(t("The next float cannot be more than the counted cash."));
      if (!isRefusal(error, "STALE_VERSION")) throw error;
      setVersion(undefined);
      throw new InputError(t("Meanwhile cash has moved, or somebody has closed the shift. Check it and count again."));
    });
    onClose();
  };
  return (
    <Dialog title={t("Close the shift")} onClose={onClose}>
      <Form onSubmit={close} submit={t("Close the shift")}>
        <MoneyField
          label={t("Float")}
          hint={t("The cash at the start of the shift.")}
          required
          currency={currency}
          {...bind("float_minor")}
        />
        <MoneyField
          label={t("Counted cash")}
          hint={t("Including the float.")}
          required
          currency={currency}
          {...bind("counted_minor")}
        />
        <MoneyField
          label={t("Float for the next shift")}
          hint={t("Empty: the same float.")}
          currency={currency}
          {...bind("next_float_minor")}
        />
        <p>{t("This cannot be undone.")}</p>
      </Form>
    </Dialog>
  );
}

function OpenShift({ shift }: { shift: Shift }) {
  const [closing, setClosing] = useState(false);
  const title = t("Open shift in {currency}, since {time}", {
    currency: shift.currency,
    time: formatTime(shift.opened_at, useProvider().zone),
  });
  return (
    <section class="card stack">
      <div class="row between">
        <h2>{title}</h2>
        <button class="primary no-print" onClick={() => setClosing(true)}>
          {t("Count the cash")}
        </button>
      </div>
      <Takings shift={shift} title={title} />
      {closing && <CloseShift shift={shift} onClose={() => setClosing(false)} />}
    </section>
  );
}

function ClosedShift({ shift, open }: { shift: Shift; open: boolean }) {
  const { zone } = useProvider();
  const { number, opened_at, closed_at = "", difference_minor = 0, currency } = shift;
  const title = t("Closing {number}", { number });
  return (
    <details class="card" open={open}>
      <summary>
        <strong>{title}</strong> · {formatTime(opened_at, zone)} – {formatTime(closed_at, zone)} · <Clerk of={shift} />{" "}
        {difference_minor !== 0 && <Badge tone="warning">{money(difference_minor, currency)}</Badge>}
        {shift.inherited_minor !== undefined && <Badge tone="warning">{t("Float changed")}</Badge>}
      </summary>
      <div class="stack">
        <Takings shift={shift} title={title} />
      </div>
    </details>
  );
}

export default function Till() {
  const provider = useProvider().id;
  const open = useQuery(
    () => readAll("/v1/providers/{provider}/shifts", { provider }, page => page.shifts),
    [provider],
  );
  const closed = usePages(
    async page_token => {
      const page = await read("/v1/providers/{provider}/shifts", { provider, closed: true, page_size: 20, page_token });
      return { rows: page.shifts, page_token: page.page_token };
    },
    [provider],
  );
  return (
    <Page title={t("Till")} class="till-page" actions={<button onClick={() => print()}>{t("Print")}</button>}>
      <Loaded query={open}>
        {shifts =>
          shifts.length > 0 ? (
            shifts.map(shift => <OpenShift key={shift.currency} shift={shift} />)
          ) : (
            <Empty>{t("The first shift begins with the first payment.")}</Empty>
          )
        }
      </Loaded>
      <h2>{t("Closed shifts")}</h2>
      <PagedList pages={closed} empty={t("No shift has been closed yet.")}>
        {shifts => shifts.map((shift, index) => <ClosedShift key={shift.number} shift={shift} open={index === 0} />)}
      </PagedList>
    </Page>
  );
}

// Which rooms need cleaning, and what happens in each of them today.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useRole } from "@/api/role";
import { useQueryString, withQuery } from "@/lib/address";
import { addDays, isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { Badge, Empty, Loaded, Page, Table, Tabs } from "@/ui/page";
import { toast } from "@/ui/toast";
import { followArrowKeys } from "../bookings/table";
import { CloseButton } from "../diary/close-dialog";
import { EndBlock } from "../plan/blocks";
import { readPlan, type Block, type Plan } from "../plan/model";
import { byText } from "../shared/bookings";
import { useToday } from "../shared/days";
import { ExportButton, saveCsv, type CsvColumn } from "../shared/export";

function roomsOf(plan: Plan, today: string) {
  return plan.units
    .flatMap(unit => {
      const offer = plan.offers.find(({ offer }) => offer === unit.offer);
      if (unit.removed || !offer || !isDay(offer.from)) return [];
      const stays = plan.stays.filter(stay => stay.unit === unit.name && stay.stage !== "no_show" && !stay.overdue);
      const leaving = stays.find(({ to }) => to === today);
      const tonight = stays.find(
        ({ from = "", to = "", stage }) => from <= today && today < to && stage !== "completed",
      );
      const events = [
        plan.stays.some(stay => stay.unit === unit.name && stay.overdue) && t("Occupied, departure overdue"),
        leaving && (leaving.stage === "checked_in" ? t("Due out") : leaving.stage === "completed" && t("Checked out")),
        tonight && (tonight.stage === "checked_in" ? t("Occupied") : t("Arrival")),
      ];
      const block = plan.blocks.find(({ unit: name, to = "" }) => name === unit.name && today < to);
      return [{ ...unit, type: offer.name, block, today: events.filter(Boolean).join(", ") || t("Vacant") }];
    })
    .sort((a, b) => byText(a.name, b.name));
}

type Room = ReturnType<typeof roomsOf>[number];

const columns = (): CsvColumn<Room>[] => [
  [t("Room"), room => room.name],
  [t("Type"), room => room.type],
  [t("Area"), room => room.area],
  [t("Today"), room => (room.block ? t("Blocked: {reason}", { reason: room.block.reason }) : room.today)],
  [t("Condition"), room => (room.dirty ? t("Dirty") : t("Clean"))],
];

export default function Housekeeping() {
  const provider = useProvider();
  const today = useToday();
  const [{ show }] = useQueryString();
  const mayBlock = useRole() !== "housekeeper";
  const [block, setBlock] = useState<Block | undefined>(undefined);
  const query = useQuery(() => readPlan(provider, addDays(today, -1), 2), [provider.id, today]);
  const all = query.data ? roomsOf(query.data, today) : [];
  const dirty = all.filter(room => room.dirty);
  const rooms = show === "dirty" ? dirty : all;
  const mark = (name: string, dirty: boolean) =>
    write("post", "/v1/providers/{provider}/housekeeping", { provider: provider.id }, { units: [name], dirty });
  const toggle = async ({ name, dirty = false }: Room) => {
    await mark(name, !dirty);
    toast(dirty ? t("Room {name} is clean.", { name }) : t("Room {name} is dirty.", { name }), {
      undo: () => mark(name, dirty),
    });
  };
  const urlOf = (show?: string) => withQuery(staffUrl(provider, "/housekeeping"), { show });
  const actions = all.length > 0 && (
    <>
      {mayBlock && <CloseButton day={today} suggest="unit" />}
      <button onClick={() => print()}>{t("Print")}</button>
      <ExportButton onClick={() => saveCsv(`housekeeping-${today}`, columns(), rooms)} />
    </>
  );
  return (
    <Page title={t("Housekeeping")} class="desk-page" actions={actions}>
      <Loaded query={query}>
        {() => (
          <>
            <Tabs
              label={t("Rooms")}
              tabs={[
                [urlOf(), t("All rooms ({count})", { count: all.length })],
                [urlOf("dirty"), t("To clean ({count})", { count: dirty.length })],
              ]}
              current={urlOf(show === "dirty" ? show : undefined)}
            />
            {rooms.length === 0 ? (
              <Empty>
                {all.length > 0
                  ? t("Every room is clean.")
                  : t("Your rooms appear here once the owner has named them in the settings.")}
              </Empty>
            ) : (
              <div class="desk-rows" onKeyDown={followArrowKeys}>
                <Table wraps label={t("Housekeeping")}>
                  <thead>
                    <tr>
                      <th>{t("Room")}</th>
                      <th>{t("Condition")}</th>
                      <th class="no-print">{t("Action")}</th>
                      <th>{t("Today")}</th>
                      <th>{t("Type")}</th>
                      <th>{t("Area")}</th>
                    </tr>
                  </thead>
                  <tbody>
                    {rooms.map(room => (
                      <tr key={room.name}>
                        <th scope="row">{room.name}</th>
                        <td>
                          {room.dirty ? (
                            <Badge tone="warning">{t("Dirty")}</Badge>
                          ) : (
                            <Badge tone="success">{t("Clean")}</Badge>
                          )}
                        </td>
                        <td class="no-print">
                          <ActionButton
                            class="small"
                            label={`${room.dirty ? t("Mark clean") : t("Mark dirty")}: ${room.name}`}
                            onClick={() => toggle(room)}
                          >
                            {room.dirty ? t("Mark clean") : t("Mark dirty")}
                          </ActionButton>
                        </td>
                        <td class="desk-clip">
                          {room.block ? (
                            <button class="quiet small" disabled={!mayBlock} onClick={() => setBlock(room.block)}>
                              {t("Blocked: {reason}", { reason: room.block.reason })}
                            </button>
                          ) : (
                            room.today
                          )}
                        </td>
                        <td>{room.type}</td>
                        <td>{room.area}</td>
                      </tr>
                    ))}
                  </tbody>
                </Table>
              </div>
            )}
            {block && <EndBlock block={block} onClose={() => setBlock(undefined)} />}
          </>
        )}
      </Loaded>
    </Page>
  );
}

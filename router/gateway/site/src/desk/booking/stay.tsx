// What was booked, and in which rooms.
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import type { Schemas } from "@/api/types";
import { dayOf, daysBetween, isDay, today } from "@/lib/dates";
import { sentences, t } from "@/lib/i18n";
import { counted, nouns } from "@/owner/parts/nouns";
import { ActionButton, Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { Checkbox, SelectField, useDraft } from "@/ui/fields";
import { Badge, Loaded } from "@/ui/page";
import { toast } from "@/ui/toast";
import { overlaps, readPlan, type Plan } from "../plan/model";
import { periodText, presentAssignments, unitWord, type Booking, type Item } from "../shared/bookings";
import { CancellationTerms } from "../shared/quote";
import type { TaskProps } from "./check-out";
import { RoomButtons } from "./room-buttons";

type Assignment = Schemas["UnitAssignment"];

const PLAN_DAYS_MAX = 62;

function AssignForm({
  booking,
  assignment,
  rest,
  plan,
  onClose,
}: TaskProps & { assignment: Assignment; rest: Assignment; plan: Plan }) {
  const word = unitWord(useProvider());
  const { draft, bind } = useDraft({ unit: assignment.units[0] ?? "", lock: true, swap: false });
  const occupant = (unit: string) =>
    plan.stays.find(
      stay =>
        stay.unit === unit &&
        (overlaps(stay, rest) || stay.overdue) &&
        !(stay.reservation === booking.id && stay.stay === rest.stay),
    );
  const units = plan.units.filter(unit => {
    const offer = plan.offers.find(({ offer }) => offer === unit.offer);
    const isBlocked = plan.blocks.some(block => block.unit === unit.name && overlaps(block, rest));
    return !unit.removed && !isBlocked && isDay(offer?.from) === isDay(rest.from);
  });
  const options = units.map(({ name, offer, dirty }) => {
    const other = occupant(name);
    const type = plan.offers.find(one => one.offer === offer)?.name;
    const state = other ? (other.guest ?? t("taken")) : assignment.units.includes(name) ? t("assigned now") : t("free");
    return [name, `${name}: ${type}, ${state}${dirty ? `, ${t("dirty")}` : ""}`] as const;
  });
  const other = occupant(draft.unit);
  const chosen = units.find(unit => unit.name === draft.unit);
  const assign = async () => {
    const body = { units: [draft.unit], stay: assignment.stay, lock: draft.lock, swap: other && draft.swap };
    const { moved } = await write("post", "/v1/reservations/{id}/assign", { id: booking.id }, body);
    toast(
      sentences(
        t("{name} has {noun} {unit}.", { ...word, name: booking.name, unit: draft.unit }),
        moved && t("{moved, plural, one {# other booking} other {# other bookings}} moved.", { moved }),
      ),
    );
    onClose();
  };
  return (
    <Form onSubmit={assign} submit={t("Assign")}>
      <SelectField
        label={word.Noun}
        required
        options={chosen ? options : [["", t("Choose")], ...options]}
        {...bind("unit")}
      />
      {chosen && chosen.offer !== (assignment.sold_offer ?? assignment.offer) && (
        <p class="notice info">{t("This is another type than was booked. The price stays the same.")}</p>
      )}
      {other && (
        <Checkbox label={t("Swap with {guest}", { guest: other.guest ?? other.reference })} {...bind("swap")} />
      )}
      <Checkbox
        label={t("Lock")}
        hint={t("A locked booking is never moved to make space for others.")}
        {...bind("lock")}
      />
    </Form>
  );
}

function Assign(props: TaskProps & { assignment: Assignment }) {
  const provider = useProvider();
  const { from = "", to = "" } = props.assignment;
  const now = today(provider.zone);
  // A guest in the house changes rooms from tonight on.
  const rest = { ...props.assignment, from: isDay(from) && from < now && now < to ? now : from };
  const day = dayOf(rest.from, provider.zone);
  const days = Math.min(daysBetween(day, dayOf(to, provider.zone)) + (isDay(to) ? 0 : 1), PLAN_DAYS_MAX);
  const query = useQuery(() => readPlan(provider, day, days), [day, days]);
  if (query.loading) return null; // the dialog focuses its first field as it opens
  return (
    <Dialog title={t("{Noun} for {name}", { ...unitWord(provider), name: props.booking.name })} onClose={props.onClose}>
      <Loaded query={query}>{plan => <AssignForm {...props} rest={rest} plan={plan} />}</Loaded>
    </Dialog>
  );
}

function detailsText({ offer, people, adults, children = [], rate_plan, extras = [] }: Item, { offers }: Booking) {
  const sold = offers[offer];
  return [
    adults ? counted(adults, nouns.adult()) : people && counted(people, nouns.guest()),
    children.length > 0 && t("children aged {ages}", { ages: children.join(", ") }),
    rate_plan && (sold?.rate_plans?.find(({ code }) => code === rate_plan)?.name ?? rate_plan),
    ...extras.map(({ code }) => sold?.extras?.find(extra => extra.code === code)?.name ?? code),
  ];
}

export function Stay({ booking }: { booking: Booking }) {
  const provider = useProvider();
  const seesMoney = useSeesMoney();
  const [assigning, setAssigning] = useState<Assignment | undefined>(undefined);
  const { id, own, offers, stage, assignments = [], cancellation } = booking;
  const word = unitWord(provider);
  const title = provider.kind === "hotel" ? t("Stay") : t("Booked");
  const movable = ["held", "requested", "confirmed", "checked_in"].includes(stage)
    ? presentAssignments(assignments)
    : [];
  const lock = ({ stay, locked }: Assignment) =>
    write("post", "/v1/reservations/{id}/lock", { id }, { stay, unlock: locked });
  return (
    <section class="card stack" aria-label={title}>
      <h2>{title}</h2>
      {own.map((item, index) => (
        <div key={index} class="row">
          <p class="grow">
            <strong>
              {item.quantity ?? 1} × {offers[item.offer]?.name}
            </strong>{" "}
            {[periodText(item, provider.zone, offers[item.offer]), ...detailsText(item, booking)]
              .filter(Boolean)
              .join(" · ")}
          </p>
          {booking.state === "confirmed" && offers[item.offer]?.kind === "room" && (
            <RoomButtons booking={booking} item={item} />
          )}
        </div>
      ))}
      {assignments.length > 0 && (
        <ul class="plain-list folio-list" aria-label={word.Nouns}>
          {assignments.map((one, index) => (
            <li key={index} class="row">
              <strong>{one.units.length > 0 ? `${word.Noun} ${one.units.join(" + ")}` : t("Unassigned")}</strong>
              <span class="muted">{periodText(one, provider.zone, offers[one.offer])}</span>
              {one.sold_offer && <Badge tone="info">{t("Moved to {name}", { name: offers[one.offer]?.name })}</Badge>}
              {one.locked && <Badge>{t("Locked")}</Badge>}
              {one.dirty && <Badge tone="warning">{t("Dirty")}</Badge>}
              <span class="grow" />
              {movable.includes(one) && (
                <span class="desk-buttons no-print">
                  <button class="small" onClick={() => setAssigning(one)}>
                    {t("Change {noun}", word)}
                  </button>
                  {one.units.length > 0 && stage !== "checked_in" && (
                    <ActionButton class="small" onClick={() => lock(one)}>
                      {one.locked ? t("Unlock") : t("Lock")}
                    </ActionButton>
                  )}
                </span>
              )}
            </li>
          ))}
        </ul>
      )}
      {seesMoney && cancellation && stage === "confirmed" && (
        <CancellationTerms periods={cancellation} currency={booking.currency} />
      )}
      {assigning && <Assign booking={booking} assignment={assigning} onClose={() => setAssigning(undefined)} />}
    </section>
  );
}

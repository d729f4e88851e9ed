// One booking at the desk.
import { useState } from "preact/hooks";
import { isRefusal } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { useSeesMoney } from "@/api/role";
import type { PageProps } from "@/app/routing";
import { hasAnswer } from "@/guest/bookings/stage";
import { BookingConversation } from "@/guest/messages/booking-conversation";
import { SeriesCard } from "@/guest/series/series";
import { useProviderNames } from "@/guest/shared/expand";
import { t } from "@/lib/i18n";
import { Loaded, Page } from "@/ui/page";
import { StageBadge } from "../bookings/table";
import { Folio } from "../money/folio";
import { bookedLengthText, bookedPeriodText, momentText, readBooking, type Booking } from "../shared/bookings";
import { hasWithdrawn, JointWith, withdrawnOthers } from "../shared/joint";
import { FailedMails } from "../shared/failed-mails";
import { StageButtons, TaskDialog, type Task } from "./actions";
import { Charges } from "./charges";
import { Guest } from "./guest";
import { GuestList } from "./guest-list";
import { History } from "./history";
import { LeftOrMissing, returnText } from "./left";
import { useMayReinstate } from "./reinstate";
import { Replaced } from "./replaced";
import { Stay } from "./stay";
import "../shared/desk.css";

function Notices({ booking, mayReinstate }: { booking: Booking; mayReinstate: boolean | undefined }) {
  const { id: own, zone } = useProvider();
  const gone = useProviderNames(withdrawnOthers(booking, own)) ?? [];
  const { stage, hold_expires_at, place } = booking;
  const until = momentText(hold_expires_at, zone);
  const isJoint = booking.providers !== undefined;
  const isOffered = hasAnswer(booking, "offered");
  const notices = [
    ...gone.map(name => t("{name} has withdrawn.", { name })),
    stage === "cancelled" &&
      mayReinstate === false &&
      (hasWithdrawn(booking, own)
        ? returnText()
        : t(
            "You cannot reinstate a joint booking alone. Ask the guest to book again. You can waive your cancellation fee below.",
          )),
    stage === "held" && isOffered && t("Your price waits for the guest to accept it."),
    booking.replaced &&
      booking.state === "held" &&
      (booking.auto_move
        ? t(
            "The guest has asked to move an existing booking to this date. It moves once this is approved. A higher price needs the guest's consent.",
          )
        : t(
            "The guest has asked to move an existing booking to this date. It moves once this is approved and the guest confirms it.",
          )),
    stage === "held" &&
      !isOffered &&
      booking.pay_later &&
      !booking.replaces &&
      (isJoint
        ? t("You have approved. It is booked once no approval is missing and the guest has paid the deposits.")
        : t("The request is approved, and waits for the guest's deposit.")),
    stage === "held" && t("This hold ends on {until}, unless it is confirmed or extended.", { until }),
    stage === "requested" && t("This request waits for your answer until {until}.", { until }),
    stage === "waiting" &&
      (place
        ? t("Number {place} on the waiting list. The guest gets a hold when there is space.", { place })
        : t("On the waiting list. The guest gets a hold when there is space.")),
  ];
  return (
    <>
      {notices.filter(Boolean).map(text => (
        <p key={text} class="notice info">
          {text}
        </p>
      ))}
      {booking.providers && (
        <p class="notice info">
          <strong>
            <JointWith providers={booking.providers} />.
          </strong>{" "}
          {t("Each business handles its own part and payments.")}
        </p>
      )}
      <Replaced request={booking} />
      <FailedMails about={booking.id} />
    </>
  );
}

export default function BookingPage({ id }: PageProps<"id">) {
  const provider = useProvider();
  const seesMoney = useSeesMoney();
  const [task, setTask] = useState<Task | undefined>(undefined);
  const query = useQuery(() => readBooking(id, provider.id), [id]);
  const mayReinstate = useMayReinstate(query.data);
  if ((isRefusal(query.error) && [400, 404].includes(query.error.problem.status)) || query.data?.own.length === 0)
    return <LeftOrMissing id={id} wasOwn={Boolean(query.data?.own.length)} />;
  return (
    <Loaded query={query}>
      {booking => (
        <Page
          title={booking.name}
          class="desk-page"
          subtitle={
            <>
              <StageBadge booking={booking} />{" "}
              {[booking.reference, bookedPeriodText(booking, provider.zone), bookedLengthText(booking)]
                .filter(Boolean)
                .join(" · ")}
            </>
          }
          actions={<StageButtons booking={booking} onTask={setTask} mayReinstate={mayReinstate} />}
        >
          <Notices booking={booking} mayReinstate={mayReinstate} />
          <div class="with-side">
            <div class="stack">
              <Stay booking={booking} />
              {seesMoney && <Charges booking={booking} />}
              {booking.series && (
                <SeriesCard
                  id={booking.series}
                  booking={booking}
                  offers={booking.offers}
                  zone={provider.zone}
                  urlOf={other => staffUrl(provider, `/bookings/${other}`)}
                  mayWaive={seesMoney}
                />
              )}
              {!booking.replaces && <BookingConversation key={id} booking={booking} desk={provider} />}
              {seesMoney && <History booking={booking} />}
            </div>
            <div class="stack">
              {seesMoney && !booking.replaces && (
                <Folio
                  about={id}
                  isCancelled={booking.state === "cancelled"}
                  isHold={
                    booking.stage === "held" &&
                    !booking.pay_later &&
                    !booking.providers &&
                    !hasAnswer(booking, "offered")
                  }
                />
              )}
              <Guest booking={booking} />
              {provider.kind === "hotel" && <GuestList booking={booking} />}
            </div>
          </div>
          {task && <TaskDialog task={task} onClose={() => setTask(undefined)} />}
        </Page>
      )}
    </Loaded>
  );
}

// A chosen table: its terms, the guest's details, and the button that books it or joins its waiting list.
import { useState } from "preact/hooks";
import { ask, isRefusal, write } from "@/api/client";
import { newGuestKey } from "@/api/guest-key";
import { businessUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { loginUrl, useSession } from "@/api/session";
import type { Schemas } from "@/api/types";
import { isEmbedded } from "@/app/embedded";
import { ContactFields, useContact } from "@/guest/checkout/contact";
import { useAcceptance } from "@/guest/privacy/accept";
import { nightText } from "@/guest/shared/items";
import { Terms } from "@/guest/shared/terms";
import { useNavigate } from "@/lib/address";
import { formatClock, formatTime } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { forgetVisitor, useStored, visitor } from "@/lib/storage";
import { Form } from "@/ui/action";
import { TextField } from "@/ui/fields";
import { Loaded } from "@/ui/page";
import type { TableOption } from "./times";

type Quote = Schemas["ReserveQuoteReply"];
type Props = Pick<TableOption, "item" | "mode">;

function buttonText(mode: Props["mode"], { total_minor, currency }: Quote): string {
  if (mode === "waitlist") return t("Join the waiting list");
  if (mode === "request") return t("Request this table");
  if (mode === "hold") return t("Continue to payment");
  return total_minor > 0 ? t("Book for {total}", { total: money(total_minor, currency) }) : t("Book this table");
}

function Conditions({ quote, zone }: { quote: Quote; zone: string | undefined }) {
  const { total_minor: total, prepay_minor: prepay, currency, lines } = quote;
  return (
    <div class="stack tight notice">
      {total > 0 && <p>{`${t("Total")}: ${money(total, currency)}`}</p>}
      {prepay > 0 && <p>{t("You pay {amount} now.", { amount: money(prepay, currency) })}</p>}
      {lines.some(line => line.party_minor) && (
        <p>{t("A party of this size pays a deposit for each guest. The restaurant deducts it from your bill.")}</p>
      )}
      <Terms periods={quote.cancellation} noShow={quote.no_show_minor} {...{ total, currency, lines, zone }} />
    </div>
  );
}

function LogIn() {
  const outside = location.pathname.replace(/^\/embed/, "") + location.search;
  return isEmbedded ? (
    <a class="button primary" href={outside} target="_blank" rel="noopener">
      {t("Continue in a new tab")}
    </a>
  ) : (
    <a class="button primary" href={loginUrl()}>
      {t("Log in to book")}
    </a>
  );
}

export function TableCheckout({ item, mode }: Props) {
  const provider = useProvider();
  const { login } = useSession();
  const navigate = useNavigate();
  const form = useContact();
  const terms = useAcceptance([provider]);
  const [note, setNote] = useStored("table-note", "", visitor);
  const [newKey] = useState(newGuestKey);
  const guestKey = login ? undefined : newKey;
  const request = { mode, items: [item] };
  const quote = useQuery(() => ask("/v1/reservations/quote", {}, request, { guestKey }), [request, guestKey], {
    keepPrevious: true,
  });
  const book = async (expected_total_minor: number) => {
    const details = {
      contact: form.contact,
      note: note.trim() || undefined,
      expected_total_minor,
      accepted_terms: await terms.accepted(),
    };
    const { id } = await write("post", "/v1/reservations", {}, { ...request, ...details }, { guestKey });
    form.keepTelephone?.();
    forgetVisitor();
    navigate((isEmbedded ? businessUrl(provider) : "") + `/bookings/${id}` + (guestKey ? `#key=${guestKey}` : ""));
  };
  const { from = "", to = "", people = 0 } = item;
  return (
    <section class="card stack">
      <div class="stack tight">
        <h2>{t("Table for {people} on {time}", { people, time: formatTime(from, provider.zone) })}</h2>
        {nightText(from, provider.zone) && <strong>{nightText(from, provider.zone)}</strong>}
        <p class="muted">
          {mode === "waitlist"
            ? t("If a table becomes free, we keep it for you and let you know.")
            : t("The table is yours until {time}.", { time: formatClock(to, provider.zone) })}
          {mode === "request" && ` ${t("The restaurant has to confirm your request.")}`}
        </p>
      </div>
      {isRefusal(quote.error, "NO_GUESTS", "GUEST_LIMIT") ? (
        <LogIn />
      ) : (
        <Loaded query={quote}>
          {data => (
            <Form onSubmit={() => book(data.total_minor)} submit={buttonText(mode, data)} disabled={quote.loading}>
              <ContactFields form={form} />
              <TextField label={t("Allergies or wishes")} rows={2} maxLength={1000} value={note} onChange={setNote} />
              {mode !== "waitlist" && <Conditions quote={data} zone={provider.zone} />}
              {terms.fields}
            </Form>
          )}
        </Loaded>
      )}
    </section>
  );
}

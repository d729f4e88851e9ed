// The waiting list for a basket that is sold out. A quote tells whether there is one.
import { isRefusal } from "@/api/client";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";
import { ErrorMessage, useAction } from "@/ui/action";
import { explain } from "@/ui/refusals";
import type { Item } from "../shared/items";
import { answerOf, quoteItems, type Quote } from "../shared/quote";
import { AccountLinks, Summary } from "./summary";

interface Props {
  items: Item[];
  guestKey: string | undefined;
  onJoin: (quote: Quote) => Promise<void>;
}

export function WaitOffer({ items, guestKey, onJoin }: Props) {
  const { busy, error, run } = useAction();
  const answer = useQuery(() => answerOf(quoteItems(items, { mode: "waitlist" }, { guestKey })), [items, guestKey]);
  const { quote, refusal } = answer.data ?? {};
  if (isRefusal(refusal, "NO_GUESTS", "GUEST_LIMIT"))
    return (
      <>
        <p>{t("Log in to join the waiting list.")}</p>
        <AccountLinks />
      </>
    );
  if (isRefusal(refusal, "TOO_MANY")) return <p>{explain(refusal)}</p>;
  if (!quote) return answer.data ? <p class="muted">{t("You cannot join a waiting list for this.")}</p> : null;
  return (
    <>
      <Summary quote={quote} providers={[]} />
      <ErrorMessage error={error} />
      <button
        type="button"
        aria-busy={busy}
        onClick={event => event.currentTarget.form?.reportValidity() && void run(() => onJoin(quote))}
      >
        {t("Join the waiting list")}
      </button>
    </>
  );
}

// Checks whether the restaurant delivers to a postcode, and for what fee.
import { useState } from "preact/hooks";
import { newGuestKey } from "@/api/guest-key";
import { useProvider } from "@/api/provider";
import { loginUrl, useSession } from "@/api/session";
import { isEmbedded } from "@/app/embedded";
import { t } from "@/lib/i18n";
import { money } from "@/lib/money";
import { ErrorMessage, useAction } from "@/ui/action";
import { TextField } from "@/ui/fields";
import { lookUpPostcode, refusalOf, type BasketState } from "./basket";
import { minimumText } from "./sums";

export function Postcode({ state, currency }: { state: BasketState; currency: string | undefined }) {
  const provider = useProvider();
  const session = useSession();
  const { postcode } = state.basket;
  const [typed, setTyped] = useState(postcode?.code ?? "");
  const { busy, error, run } = useAction();
  const check = async () => {
    const answer = await lookUpPostcode(provider.id, typed.trim(), session.login ? undefined : newGuestKey());
    if (answer.verdict === "invalid") throw refusalOf("BAD_POSTCODE");
    if (answer.fee_minor === undefined) throw refusalOf(answer.verdict === "valid" ? "TOO_FAR" : "UNVERIFIED");
    setTyped(answer.postcode);
    state.change({
      postcode: { code: answer.postcode, fee_minor: answer.fee_minor, minimum_minor: answer.minimum_minor },
    });
  };
  const submit = (event: Event) => {
    event.preventDefault();
    void run(check);
  };
  const type = (text: string) => {
    setTyped(text);
    if (postcode) state.change({ postcode: undefined });
  };
  const zones = (provider.menu?.delivery_zones ?? []).map(
    zone => `${money(zone.fee_minor, currency)} (${zone.prefixes.join(", ")})`,
  );
  const areas = (provider.delivery?.areas ?? []).map(area =>
    t("{fee} up to {km, number} km", { fee: money(area.fee_minor, currency), km: area.within_m / 1000 }),
  );
  const fees = <small>{`${t("Delivery fee")}: ${[...zones, ...areas].join(" · ")}`}</small>;
  if (!session.login && (isEmbedded || !provider.menu?.guest_orders))
    return (
      <div class="stack tight">
        {fees}
        {!isEmbedded && <a href={loginUrl()}>{t("Log in to check your postcode")}</a>}
      </div>
    );
  return (
    <form class="stack tight" onSubmit={submit}>
      <div class="handover-postcode">
        <TextField
          label={t("Postcode")}
          autocomplete="postal-code"
          maxLength={16}
          required
          value={typed}
          onChange={type}
        />
        <button aria-busy={busy}>{t("Check postcode")}</button>
      </div>
      <ErrorMessage error={error} />
      <div role="status">
        {postcode ? (
          <p class="notice success">
            {t("Delivery to {postcode} costs {fee}.", {
              postcode: postcode.code,
              fee: money(postcode.fee_minor, currency),
            })}
            {postcode.minimum_minor ? ` ${minimumText(postcode.minimum_minor, currency)}` : null}
          </p>
        ) : (
          fees
        )}
      </div>
    </form>
  );
}

// A booking whose answer was lost outlasts a reload, so that sending it again cannot book twice.
import { isRefusal, write } from "@/api/client";
import { newCustomerId } from "@/api/new-customer";
import { staffUrl, useProvider } from "@/api/provider";
import type { Body } from "@/api/types";
import { useNavigate } from "@/lib/address";
import { t } from "@/lib/i18n";
import { storage } from "@/lib/storage";
import { Form } from "@/ui/action";

interface Attempt {
  key: string;
  body: Body<"post", "/v1/reservations">;
}

export const lastAttempt = (provider: string) =>
  JSON.parse(storage.get(`attempt ${provider}`) ?? "null") as Attempt | null;
const remember = (provider: string, attempt: Attempt | null) =>
  storage.set(`attempt ${provider}`, JSON.stringify(attempt));

export async function bookOnce(provider: string, body: Attempt["body"]) {
  const last = lastAttempt(provider);
  const key = last && JSON.stringify(last.body) === JSON.stringify(body) ? last.key : newCustomerId();
  remember(provider, { key, body });
  try {
    const made = await write("post", "/v1/reservations", {}, body, { idempotencyKey: key });
    remember(provider, null);
    return made;
  } catch (error) {
    if (!isRefusal(error, "OUTCOME_UNKNOWN")) remember(provider, null);
    throw error;
  }
}

export function Unanswered({ attempt, onDismiss }: { attempt: Attempt; onDismiss: () => void }) {
  const provider = useProvider();
  const navigate = useNavigate();
  const finish = async () => {
    remember(provider.id, attempt);
    navigate(staffUrl(provider, `/bookings/${(await bookOnce(provider.id, attempt.body)).id}`), true);
  };
  const dismiss = () => {
    remember(provider.id, null);
    onDismiss();
  };
  return (
    <Form
      class="card"
      onSubmit={finish}
      submit={t("Finish this booking")}
      buttons={
        <button type="button" onClick={dismiss}>
          {t("Start another booking")}
        </button>
      }
    >
      <p class="notice warning">
        {t("The booking of {name} got no answer, and may have been made. Finishing it never books twice.", {
          name: attempt.body.contact?.name,
        })}
      </p>
    </Form>
  );
}

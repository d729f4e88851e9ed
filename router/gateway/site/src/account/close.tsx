// Erases the user's data in every shard. The account goes last, so that an interrupted erasure can be repeated.
import { useState } from "preact/hooks";
import { ask, write } from "@/api/client";
import { useSession } from "@/api/session";
import type { Result } from "@/api/types";
import { logOut } from "@/app/header";
import { erasureWarning } from "@/guest/privacy/personal-data";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { InputError } from "@/ui/refusals";
import { PasswordField } from "./credentials";

/** Returns the number of records that a business still needs. */
async function erase(person: string): Promise<number> {
  let kept = 0;
  let about: string | undefined = "0".repeat(32);
  let cursor: string | undefined;
  while (about) {
    // A step may be repeated, and need not refresh the page.
    const step: Result<"post", "/v1/erasures"> = await ask("/v1/erasures", {}, { about, person, cursor });
    kept += step.kept ?? 0;
    cursor = step.cursor;
    if (!cursor) about = step.next;
  }
  return kept;
}

export function CloseAccount() {
  const { login, user } = useSession();
  const [open, setOpen] = useState(false);
  const [password, setPassword] = useState("");
  if (!login || !user) return null;
  const close = async () => {
    await ask("/v1/users/{login}/close", { login }, { password, check_only: true });
    if ((await erase(user)) > 0)
      throw new InputError(
        t(
          "Your past data is erased. Your account stays while you have open bookings, orders or bills, or own a business.",
        ),
      );
    await write("post", "/v1/users/{login}/close", { login }, { password });
    await logOut();
  };
  return (
    <>
      <button class="danger" onClick={() => setOpen(true)}>
        {t("Erase my account")}
      </button>
      {open && (
        <Dialog title={t("Erase my account")} onClose={() => setOpen(false)}>
          <Form onSubmit={close} submit={t("Erase for good")} danger>
            <p>
              {t("This also ends your memberships and empties your messages.")} {erasureWarning()}
            </p>
            <PasswordField value={password} onChange={setPassword} />
          </Form>
        </Dialog>
      )}
    </>
  );
}

import { useOwnAddress } from "@/api/own-address";
import { t } from "@/lib/i18n";

/** What somebody who is not on the staff has to tell the owner. */
export function AskOwner({ asCourier }: { asCourier?: boolean }) {
  const account = useOwnAddress().data;
  if (!account) return null;
  return (
    <span class="user-text">
      {asCourier
        ? t("Ask a restaurant's owner to add {account} as a courier.", { account })
        : t("Ask its owner to add {account} to the staff.", { account })}
    </span>
  );
}

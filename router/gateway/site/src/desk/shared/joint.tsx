import { useProvider } from "@/api/provider";
import { useProviderNames } from "@/guest/shared/expand";
import { t } from "@/lib/i18n";

/** Names the other businesses of a joint booking. */
export function JointWith({ providers }: { providers: string[] }) {
  const own = useProvider().id;
  const names = useProviderNames(providers.filter(id => id !== own));
  return <>{names && t("Joint, with {names}", { names: names.join(", ") })}</>;
}

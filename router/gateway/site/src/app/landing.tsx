import { read } from "@/api/client";
import { useQuery } from "@/api/query";
import { hasRole, useSession } from "@/api/session";
import { Loading } from "@/ui/page";
import { Redirect } from "./routing";

/** Where a login leads: back to the page that asked for it, or else to the user's work. */
export function Landing({ back }: { back: string }) {
  const session = useSession();
  const { data = back, loading } = useQuery(async () => {
    if (back !== "/") return back;
    const { providers = [] } = await read("/v1/providers", { mine: true, partial: true });
    return providers.length > 0 ? "/business" : hasRole(session, "courier") ? "/courier" : back;
  }, [back]);
  return loading ? <Loading /> : <Redirect to={data} />;
}

import type { ComponentChildren } from "preact";
import { WithSavedKey } from "@/account/saved";
import { isRefusal, read } from "@/api/client";
import { linkGuestKey } from "@/api/guest-key";
import { Live } from "@/api/live";
import { useQuery } from "@/api/query";
import { loginUrl, useSession } from "@/api/session";
import type { Order, Provider } from "@/api/types";
import { useBrand } from "@/app/brand";
import { Redirect } from "@/app/routing";
import { NoAccess } from "@/guest/shared/no-access";
import { Loaded, NotFound } from "@/ui/page";

interface Props {
  id: string;
  children: (order: Order, provider: Provider) => ComponentChildren;
}

function Loader({ id, children }: Props) {
  const query = useQuery(async () => {
    const order = await read("/v1/orders/{id}", { id });
    return { order, provider: await read("/v1/providers/{id}", { id: order.provider }) };
  }, [id]);
  useBrand(query.data?.provider);
  if (isRefusal(query.error, "TOKEN_REVOKED")) return <NoAccess />;
  if (isRefusal(query.error) && [400, 404].includes(query.error.problem.status)) return <NotFound />;
  return <Loaded query={query}>{({ order, provider }) => children(order, provider)}</Loaded>;
}

/** A guest's order and its restaurant, kept up to date. */
export function WithOrder(props: Props) {
  const { login } = useSession();
  if (!login && !linkGuestKey()) return <Redirect to={loginUrl()} />;
  return (
    <WithSavedKey id={props.id}>
      <Live about={props.id}>
        <Loader {...props} />
      </Live>
    </WithSavedKey>
  );
}

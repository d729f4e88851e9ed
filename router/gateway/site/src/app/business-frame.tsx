// The public pages of one business.
import { isRefusal } from "@/api/client";
import { ProviderContext, readProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { Visit } from "@/guest/business/visit";
import { Loaded, NotFound } from "@/ui/page";
import { useBrand } from "./brand";
import { businessRoutes } from "./routes";
import { Routes, type PageProps } from "./routing";
import { SuspensionNotice } from "./suspension";

export default function BusinessFrame({ name }: PageProps<"name">) {
  const query = useQuery(() => readProvider(name), [name]);
  useBrand(query.data);
  if (isRefusal(query.error) && [400, 404].includes(query.error.problem.status)) return <NotFound />;
  return (
    <Loaded query={query}>
      {provider => (
        <ProviderContext.Provider value={provider}>
          <SuspensionNotice />
          <Visit>
            <Routes routes={businessRoutes} depth={location.pathname.startsWith("/embed/") ? 2 : 1} />
          </Visit>
        </ProviderContext.Provider>
      )}
    </Loaded>
  );
}

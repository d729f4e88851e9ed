// /courier: where a courier chooses a restaurant. One that has no members yet lets every courier work for it, and no
// list says which those are, so the others can be tried by name.
import { AskOwner } from "@/account/ask-owner";
import { read, readAll } from "@/api/client";
import { staffUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import { hasRole, useSession } from "@/api/session";
import type { Provider } from "@/api/types";
import { useNavigate, useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Form } from "@/ui/action";
import { SelectField } from "@/ui/fields";
import { Empty, Loaded, Page } from "@/ui/page";

const readProviders = (filter: { mine?: boolean; kind?: "restaurant" }) =>
  readAll("/v1/providers", filter, page => page.providers);

/** Those of which the courier is a member, and those for which they have delivered lately. */
async function readWorkplaces(courier: string | undefined): Promise<Provider[]> {
  const [mine, { expanded }] = await Promise.all([
    readProviders({ mine: true }),
    read("/v1/orders", { courier, page_size: 20, expand: ["provider"] }),
  ]);
  const recent = Object.values(expanded?.providers ?? {});
  return [...mine, ...recent.filter(({ id }) => !mine.some(other => other.id === id))];
}

function OtherRestaurant() {
  const navigate = useNavigate();
  const [{ restaurant = "" }, setQuery] = useQueryString();
  const query = useQuery(() => readProviders({ kind: "restaurant" }), []);
  const names = query.data?.map(({ id, name }) => [id, name] as const).sort((a, b) => a[1].localeCompare(b[1])) ?? [];
  return (
    <Loaded query={query}>
      {() => (
        <Form
          class="card"
          onSubmit={() => navigate(staffUrl({ id: restaurant }, "/deliveries"))}
          submit={t("Show deliveries")}
        >
          <SelectField
            label={t("Another restaurant")}
            hint={t("You can deliver for a restaurant that has not listed its staff yet.")}
            required
            value={restaurant}
            options={[["", t("Choose one")], ...names]}
            onChange={id => setQuery({ restaurant: id })}
          />
        </Form>
      )}
    </Loaded>
  );
}

export default function CourierPage() {
  const session = useSession();
  const query = useQuery(() => readWorkplaces(session.user), [session.user]);
  return (
    <Page title={t("Whom do you deliver for?")} class="narrow">
      <Loaded query={query}>
        {providers =>
          providers.length === 0 ? (
            <Empty>
              <AskOwner asCourier />
            </Empty>
          ) : (
            providers.map(provider => (
              <a key={provider.id} class="button" href={staffUrl(provider, "/deliveries")}>
                {provider.name}
              </a>
            ))
          )
        }
      </Loaded>
      {hasRole(session, "courier") && <OtherRestaurant />}
    </Page>
  );
}

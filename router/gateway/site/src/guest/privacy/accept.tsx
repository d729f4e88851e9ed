// Accepting the businesses' terms before booking, and which ones were accepted.
import { useState } from "preact/hooks";
import { readLegal, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import type { Provider, Schemas } from "@/api/types";
import { isStaffPage, t } from "@/lib/i18n";
import { Checkbox } from "@/ui/fields";
import { InputError } from "@/ui/refusals";

type Accepted = Schemas["AcceptedTerms"];

const urlOf = ({ provider, revision }: Accepted) => `/${provider}/legal?revision=${revision}`;

/** A new revision clears its box. Call `accepted` for the request's field. */
export function useAcceptance(providers: Provider[]) {
  const load = () =>
    Promise.all(providers.map(async ({ id, name }) => ({ provider: id, name, ...(await readLegal(id)) })));
  const query = useQuery(load, [providers.map(({ id }) => id)]);
  const [ticked, setTicked] = useState<Record<string, boolean>>({});
  const toAccept = (all = query.data ?? []) =>
    all.flatMap(({ revision, ...texts }) =>
      revision && (texts.conditions || texts.privacy_notice) ? [{ revision, ...texts }] : [],
    );
  const fields = toAccept().map(one => (
    <div key={one.provider} class="stack tight">
      {one.conditions && (
        <Checkbox
          label={t("I accept the terms of {name}", { name: one.name })}
          value={ticked[urlOf(one)] ?? false}
          onChange={value => setTicked({ ...ticked, [urlOf(one)]: value })}
        />
      )}
      <a href={urlOf(one)} target="_blank">
        {t("Terms and privacy notice")}
      </a>
    </div>
  ));
  const accepted = async () => {
    if (!query.data) query.reload();
    const all = toAccept(query.data ?? (await load())).filter(one => one.conditions);
    if (all.some(one => !ticked[urlOf(one)])) throw new InputError(t("Please accept the terms."));
    return all.length > 0 ? all.map(({ provider, revision }) => ({ provider, revision })) : undefined;
  };
  return { fields, accepted };
}

export const AcceptedTerms = ({ terms = [] }: { terms?: Accepted[] }) => (
  <>
    {terms.map(one => (
      <a key={one.provider} href={urlOf(one)} target="_blank">
        {t("Accepted terms (revision {revision})", { revision: one.revision })}
      </a>
    ))}
  </>
);

/** For a form that the desk uses too: it accepts nothing in a guest's name. */
export function useGuestAcceptance() {
  const provider = useProvider();
  return useAcceptance(isStaffPage() ? [] : [provider]);
}

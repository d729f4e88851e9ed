// After a new address or telephone number: the offer to enter it wherever the old one still is.
import { useState } from "preact/hooks";
import { readAll, write } from "@/api/client";
import { isSameAddress } from "@/api/own-address";
import { useQuery } from "@/api/query";
import { readRole } from "@/api/role";
import { useSession } from "@/api/session";
import type { Session } from "@/api/types";
import { readUpcoming } from "@/guest/bookings/list";
import { dotted, providersOf, whenText } from "@/guest/shared/items";
import { t } from "@/lib/i18n";
import { useStored } from "@/lib/storage";
import { ErrorMessage, Form } from "@/ui/action";
import { Checkbox } from "@/ui/fields";
import { explain, InputError } from "@/ui/refusals";
import { toast } from "@/ui/toast";

export type ContactChange = Partial<Record<"email" | "telephone", { from: string; to: string }>>;

/** The change that the user has not answered yet. */
export const useContactChange = () => useStored<ContactChange>(`contact-change:${useSession().user ?? ""}`, {});

export const changeOf = (field: keyof ContactChange, from?: string, to?: string): ContactChange =>
  from && to && from !== to ? { [field]: { from, to } } : {};

interface Target {
  id: string;
  label: string;
  hint?: string;
  update: () => Promise<unknown>;
}

const digits = (number = "") => number.replace(/\D/g, "");

async function bookingsWith({ email, telephone }: ContactChange, user?: string): Promise<Target[]> {
  if (!email && !telephone) return [];
  return (await readUpcoming(user)).flatMap(({ id, version, contact: old, items, expanded, guestKey }) => {
    const contact = {
      email: isSameAddress(old?.email, email?.from) ? email?.to : undefined,
      telephone: digits(old?.telephone) === digits(telephone?.from) ? telephone?.to : undefined,
    };
    if (!contact.email && !contact.telephone) return [];
    const [item] = items;
    const [provider] = providersOf(items, expanded);
    const offer = item && expanded?.offers?.[item.offer];
    const when = item && offer?.bucket_kind !== "pool" && whenText(item, offer?.kind, provider?.zone);
    return {
      id,
      label: dotted(provider?.name, when),
      hint: guestKey && contact.email && t("It leaves “My bookings” until you add it again with its new link."),
      update: () => write("patch", "/v1/reservations/{id}", { id }, { version, contact }, { guestKey }),
    };
  });
}

async function businessesWith({ email }: ContactChange, session: Session): Promise<Target[]> {
  if (!email) return [];
  const targets: Target[] = [];
  const providers = await readAll("/v1/providers", { mine: true }, page => page.providers ?? []);
  for (const { id, name } of providers.filter(one => isSameAddress(one.email, email.from)))
    if ((await readRole(id, session)) === "owner")
      targets.push({
        id,
        label: t("The e-mail address of your business {name}", { name }),
        update: () => write("patch", "/v1/providers/{id}", { id }, { email: email.to }),
      });
  return targets;
}

export function ContactChangeOffer({ change, onDone }: { change: ContactChange; onDone: () => void }) {
  const session = useSession();
  const [skipped, setSkipped] = useState<Record<string, boolean>>({});
  const { data: targets = [], error } = useQuery(
    async () => (await Promise.all([bookingsWith(change, session.user), businessesWith(change, session)])).flat(),
    [change],
  );
  if (targets.length === 0) return <ErrorMessage error={error} />;
  const chosen = targets.filter(({ id }) => !skipped[id]);
  const save = async () => {
    for (const { label, update } of chosen)
      await update().catch((refusal: unknown) => {
        throw new InputError(`${label}: ${explain(refusal)}`);
      });
    toast(t("Your details are saved."));
    onDone();
  };
  const decline = (
    <button type="button" onClick={onDone}>
      {t("Keep the old details")}
    </button>
  );
  return (
    <Form
      onSubmit={save}
      submit={t("Use the new details")}
      disabled={chosen.length === 0}
      class="card"
      buttons={decline}
    >
      <h2 ref={reveal}>{t("Use your new details here too?")}</h2>
      <p class="user-text">{dotted(change.email?.to, change.telephone?.to)}</p>
      {targets.map(({ id, label, hint }) => (
        <Checkbox
          key={id}
          label={label}
          hint={hint}
          value={!skipped[id]}
          onChange={on => setSkipped({ ...skipped, [id]: !on })}
        />
      ))}
    </Form>
  );
}

/** On a phone, the offer appears above what the user is looking at. */
function reveal(element: HTMLElement | null) {
  element?.scrollIntoView({ block: "center" });
}

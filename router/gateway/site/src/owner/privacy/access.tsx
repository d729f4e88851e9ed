// Invitations, and whether the staff need a second factor.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import type { Schemas } from "@/api/types";
import { formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { Checkbox, useDraft } from "@/ui/fields";
import { FormSection } from "../parts/section";
import { positionOf, positionsAt, type Position } from "../settings/roles";

export function Invitations({ invitations = [] }: { invitations?: Schemas["StaffInvitation"][] }) {
  const provider = useProvider();
  const { id, zone } = provider;
  const nameOf = (position: Position) => positionsAt(provider, position).find(([one]) => one === position)?.[1];
  const withdraw = (email: string) => write("post", "/v1/providers/{id}/invitations/withdraw", { id }, { email });
  return (
    <>
      {invitations.map(one => (
        <div key={one.id} class="row between">
          <span class="user-text">
            {t("{email}: {role}, valid until {date}", {
              email: one.email,
              role: nameOf(positionOf(one)),
              date: formatDay(one.expires_at, zone),
            })}
          </span>
          <ActionButton
            class="small danger"
            label={t("Remove {name}", { name: one.email })}
            onClick={() => withdraw(one.email)}
          >
            {t("Remove")}
          </ActionButton>
        </div>
      ))}
    </>
  );
}

export function RequireFactor({ required = false }: { required?: boolean }) {
  const { id } = useProvider();
  const { draft, bind } = useDraft({ required });
  return (
    <FormSection
      title={t("Two-step login")}
      help={t("Staff without it lose access at once, until they turn it on in their account.")}
      onSave={() => write("put", "/v1/providers/{id}/factor", { id }, draft)}
    >
      <Checkbox label={t("Require it of all staff")} {...bind("required")} />
    </FormSection>
  );
}

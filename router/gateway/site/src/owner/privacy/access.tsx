// Invitations, and whether the staff need a second factor.
import { write } from "@/api/client";
import { useProvider } from "@/api/provider";
import { roleOf, type Role } from "@/api/role";
import type { Schemas } from "@/api/types";
import { formatDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";
import { Checkbox, useDraft } from "@/ui/fields";
import { FormSection } from "../parts/section";

interface Props {
  invitations?: Schemas["StaffInvitation"][];
  roles: [role: Role, name: string, rights: string][];
}

export function Invitations({ invitations = [], roles }: Props) {
  const { id, zone } = useProvider();
  const describe = (role: Role) => roles.find(([value]) => value === role);
  const withdraw = (email: string) => write("post", "/v1/providers/{id}/invitations/withdraw", { id }, { email });
  return (
    <>
      {invitations.map(one => (
        <div key={one.id} class="row between">
          <span class="user-text">
            {t("{email}: {role}, valid until {date}", {
              email: one.email,
              role: describe(roleOf(one))?.[1] ?? roleOf(one),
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

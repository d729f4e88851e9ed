// Who is looking at a business's public pages. Its staff are exempt from minimum stays, notice and opening hours, so
// they are shown the pages as a guest without an account.
import type { ComponentChildren } from "preact";
import { useLayoutEffect } from "preact/hooks";
import { preview } from "@/api/client";
import { staffUrl, useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readRole } from "@/api/role";
import { SessionContext, useSession } from "@/api/session";
import { t } from "@/lib/i18n";
import { forgetVisitor, pauseVisit, useStored } from "@/lib/storage";
import { Loading } from "@/ui/page";

interface Props {
  children: ComponentChildren;
}

function AsGuest({ children }: Props) {
  const session = useSession();
  const { id } = useProvider();
  preview.of = id; // the children's effects run before this component's
  useLayoutEffect(() => () => void (preview.of === id && (preview.of = undefined)), [id]);
  return (
    <SessionContext.Provider value={{ ...session, login: null, user: undefined, roles: [] }}>
      {children}
    </SessionContext.Provider>
  );
}

function LoggedIn({ children }: Props) {
  const provider = useProvider();
  const session = useSession();
  const [asStaff, setAsStaff] = useStored(`as-staff:${provider.id}`, false);
  const role = useQuery(() => readRole(provider.id, session), [provider.id, session.user]);
  if (role.loading) return <Loading />;
  if (!role.data) return <>{children}</>;
  return (
    <div class="stack">
      <p class="notice info row no-print">
        {asStaff ? t("As staff, you can book what guests cannot.") : t("You see this page as guests do.")}
        <button type="button" class="small" onClick={() => setAsStaff(!asStaff)}>
          {asStaff ? t("See it as a guest") : t("Use my own account")}
        </button>
        <a class="button small" href={staffUrl(provider)}>
          {t("Go to your desk")}
        </a>
      </p>
      {asStaff ? children : <AsGuest>{children}</AsGuest>}
    </div>
  );
}

export function Visit({ children }: Props) {
  const { login } = useSession();
  useLayoutEffect(() => (login ? forgetVisitor : pauseVisit), [login]);
  return login ? <LoggedIn key={login}>{children}</LoggedIn> : <>{children}</>;
}

// Where the user is logged in.
import { read, write } from "@/api/client";
import { useQuery } from "@/api/query";
import { useSession } from "@/api/session";
import { formatTime, localZone } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton } from "@/ui/action";

export function Sessions({ login }: { login: string }) {
  const own = useSession().session;
  const sessions = useQuery(() => read("/v1/users/{login}/sessions", { login }), [login, own]).data?.sessions;
  if (!sessions) return null;
  const others = sessions.filter(({ session }) => session !== own).reverse();
  const end = async (chosen: typeof others) => {
    for (const { session } of chosen) await write("post", "/v1/logout", {}, { login, session });
  };
  return (
    <div class="card stack">
      <h2>{t("Other devices")}</h2>
      <p class="muted">
        {others.length > 0
          ? t("If you do not recognise a session, change your password.")
          : t("You are not logged in anywhere else.")}
      </p>
      {others.map(one => (
        <div class="row between" key={one.session}>
          <div>
            {t("Last used: {time}", { time: formatTime(one.refreshed_at, localZone) })}
            {one.created_at && (
              <div class="muted">{t("Logged in: {time}", { time: formatTime(one.created_at, localZone) })}</div>
            )}
          </div>
          <ActionButton class="small" onClick={() => end([one])}>
            {t("End this session")}
          </ActionButton>
        </div>
      ))}
      {others.length > 1 && (
        <div>
          <ActionButton onClick={() => end(others)}>{t("End all other sessions")}</ActionButton>
        </div>
      )}
    </div>
  );
}

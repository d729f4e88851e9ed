// Tells the desk that a mail about a booking or order did not go out.
import { read } from "@/api/client";
import { useProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { t } from "@/lib/i18n";

export function FailedMails({ about }: { about: string }) {
  const provider = useProvider().id;
  const { data } = useQuery(
    () => read("/v1/providers/{provider}/failed-mails", { provider, about }),
    [provider, about],
    { refreshMs: 60_000 },
  );
  if (!data?.total) return null;
  const more = data.total - data.tasks.length;
  return (
    <div class="notice warning no-print" role="status">
      {data.tasks.map(({ id, dead, error }) => (
        <p key={id}>
          {dead ? t("An e-mail could not be sent.") : t("An e-mail has not gone out yet, and will be tried again.")}{" "}
          <small class="user-text" lang="en">
            ({error})
          </small>
        </p>
      ))}
      {more > 0 && <p>{t("Further e-mails that failed: {count}", { count: more })}</p>}
    </div>
  );
}

// The first step of opening a business: an account, the operator's approval if that is needed, and a name.
import "./setup.css";
import { read, write } from "@/api/client";
import { staffUrl } from "@/api/provider";
import { useQuery } from "@/api/query";
import { loginUrl, useSession } from "@/api/session";
import type { Provider, Schemas } from "@/api/types";
import { useNavigate } from "@/lib/address";
import { formatDay, localZone } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { ActionButton, Form } from "@/ui/action";
import { RadioGroup, TextField, useDraft } from "@/ui/fields";
import { Linked } from "@/ui/linked";
import { Loaded, Page } from "@/ui/page";
import { toast } from "@/ui/toast";
import { ZoneField } from "../parts/fields";
import { Section } from "../parts/section";
import { kindOptions } from "../parts/words";

type Signup = Schemas["SignupReply"];

const POLL_MS = 5000;

function BusinessForm({ signup: { may_open, application } }: { signup: Signup }) {
  const navigate = useNavigate();
  const { draft, bind } = useDraft<{ kind: Provider["kind"]; name: string; zone: string; note: string }>({
    kind: application?.kind ?? "hotel",
    name: application?.name ?? "",
    zone: localZone,
    note: "",
  });
  const { kind, name, zone, note } = draft;
  const open = async () => {
    const { id } = await write("post", "/v1/signup/providers", {}, { kind, name, zone });
    // The business exists now, so a failure must not lead to a second one.
    await write("patch", "/v1/providers/{id}", { id }, { waiters_correct: false, waiters_see_guests: false }).catch(
      () => toast(t("Waiters are not restricted yet. Check that under Staff when you add one."), { danger: true }),
    );
    navigate(`/setup/${id}`, true);
  };
  const apply = () => write("post", "/v1/signup/applications", {}, { kind, name, note: note || undefined });
  return (
    <Section
      title={t("Your business")}
      help={may_open ? undefined : t("The operator of this site approves new owners first.")}
    >
      <Form onSubmit={may_open ? open : apply} submit={may_open ? t("Create my business") : t("Ask for approval")}>
        <RadioGroup label={t("What kind of business is it?")} options={kindOptions()} {...bind("kind")} />
        <TextField label={t("Name of the business")} required maxLength={120} {...bind("name")} />
        {may_open ? (
          <ZoneField {...bind("zone")} />
        ) : (
          <TextField
            label={t("Note for the operator")}
            hint={t("Where you are, and how to reach you.")}
            rows={3}
            maxLength={1000}
            {...bind("note")}
          />
        )}
      </Form>
    </Section>
  );
}

function Waiting({ application: { user, name, applied_at } }: { application: Schemas["Application"] }) {
  const withdraw = () => write("post", "/v1/signup/applications/{user}/decision", { user }, { decision: "delete" });
  return (
    <Section title={t("Waiting for approval")}>
      <p>
        {t(
          "You applied for {name} on {date}. The decision will appear on this page, so come back to it under “List your business”.",
          { name, date: formatDay(applied_at, localZone) },
        )}
      </p>
      <div>
        <ActionButton onClick={withdraw}>{t("Withdraw the application")}</ActionButton>
      </div>
    </Section>
  );
}

const Welcome = ({ needsApproval }: { needsApproval: boolean }) => (
  <Section
    title={t("Take bookings in ten minutes")}
    help={t("For hotels, restaurants, bands, halls and sports clubs.")}
  >
    <ol class="setup-points">
      <li>{needsApproval ? t("Create an account, and have your business approved.") : t("Create an account.")}</li>
      <li>{t("Enter your rooms, tables or courts, with prices and photos.")}</li>
      <li>{t("Share your page, or put the booking form on your own web site.")}</li>
    </ol>
    <div class="row">
      <a class="button primary" href="/register?back=/setup">
        {t("Create an account")}
      </a>
      <a class="button" href={loginUrl()}>
        {t("I have an account")}
      </a>
    </div>
  </Section>
);

/** The link in the approval's mail leads here again after the business was made. */
function OpenBusiness({ signup, answer }: { signup: Signup; answer: string }) {
  const { application } = signup;
  const mine = useQuery(() => read("/v1/providers", { mine: true, partial: true }), []);
  return (
    <Loaded query={mine}>
      {({ providers }) => {
        const made = providers.find(({ name }) => name === application?.name);
        return (
          <>
            {made ? (
              <p class="notice info">
                <Linked
                  href={staffUrl(made)}
                  text={t("You already have <a>{name}</a>. This form opens another business.", { name: made.name })}
                />
              </p>
            ) : (
              application?.state === "approved" && (
                <p class="notice success">{t("You are approved.{answer}", { answer })}</p>
              )
            )}
            <BusinessForm signup={made ? { ...signup, application: undefined } : signup} />
          </>
        );
      }}
    </Loaded>
  );
}

function NextStep({ signup }: { signup: Signup }) {
  const { login } = useSession();
  const { policy, may_open, application } = signup;
  const answer = application?.answer ? ` ${t("The operator wrote: “{answer}”", { answer: application.answer })}` : "";
  if (may_open) return <OpenBusiness signup={signup} answer={answer} />;
  if (!login && policy !== "closed") return <Welcome needsApproval={policy === "approval"} />;
  if (policy !== "approval" || application?.state === "approved")
    return (
      <Section title={t("Ask the operator")}>
        <p>
          {policy === "closed"
            ? t("On this site, the operator adds new businesses.")
            : t("Your account cannot open another business.")}{" "}
          {t("Ask the operator to give your account the role “staff”, then log in again and come back here.")}
        </p>
        {!login && <a href={loginUrl()}>{t("Log in or create an account")}</a>}
      </Section>
    );
  if (application?.state === "pending") return <Waiting application={application} />;
  return (
    <>
      {application && (
        <p class="notice warning">{t("Your application was declined.{answer} You can apply again.", { answer })}</p>
      )}
      <BusinessForm key="apply" signup={signup} />
    </>
  );
}

export default function Start() {
  const { user } = useSession();
  const query = useQuery(() => read("/v1/signup", {}), [user], { refreshMs: user ? POLL_MS : undefined });
  return (
    <Page title={t("Open your business")} class="setup">
      <Loaded query={query}>{signup => <NextStep signup={signup} />}</Loaded>
    </Page>
  );
}

// Who may open a business, and the applications of those who want to.
import { useState } from "preact/hooks";
import { isRefusal, read, write } from "@/api/client";
import { usePages, useQuery } from "@/api/query";
import type { Schemas } from "@/api/types";
import { useQueryString } from "@/lib/address";
import { formatDay, localZone } from "@/lib/dates";
import { FormSection, Section } from "@/owner/parts/section";
import { kindNames } from "@/owner/parts/words";
import { ActionButton } from "@/ui/action";
import { Dialog } from "@/ui/dialog";
import { RadioGroup, SelectField, TextField } from "@/ui/fields";
import { Loaded, PagedList } from "@/ui/page";
import { toast } from "@/ui/toast";
import { FindBusiness } from "./businesses";
import { AdminPage } from "./frame";

type Application = Schemas["Application"];
type Policy = Schemas["SignupReply"]["policy"];

const policies: [Policy, string][] = [
  ["closed", "Only accounts with the role “staff”"],
  ["approval", "Anybody whom you approve"],
  ["open", "Anybody with an account, at once"],
];
const states = [
  ["pending", "Waiting"],
  ["approved", "Approved"],
  ["declined", "Declined"],
] as const;

function PolicyForm({ stored }: { stored: Policy }) {
  const [policy, setPolicy] = useState(stored);
  return (
    <FormSection
      title="Who may open a business"
      help="Businesses that are already open stay open."
      onSave={() => write("put", "/v1/signup", {}, { policy })}
    >
      <RadioGroup label="Policy" hideLabel options={policies} value={policy} onChange={setPolicy} />
    </FormSection>
  );
}

async function describeApplicant(id: string): Promise<string> {
  try {
    const { login } = await read("/v1/principals/{id}", { id });
    const { profile } = await read("/v1/users/{login}/profile", { login });
    return [profile.name ?? login, profile.email, profile.telephone].filter(Boolean).join(", ");
  } catch (error) {
    if (isRefusal(error, "NO_USER")) return "a deleted account";
    throw error;
  }
}

function Review({ application, onClose }: { application: Application; onClose: () => void }) {
  const { user, name, kind, note, state } = application;
  const applicant = useQuery(() => describeApplicant(user), [user]);
  const [answer, setAnswer] = useState(application.answer ?? "");
  const decide = (decision: "approve" | "decline" | "delete") => async () => {
    await write("post", "/v1/signup/applications/{user}/decision", { user }, { decision, answer: answer || undefined });
    onClose();
  };
  return (
    <Dialog title={name} onClose={onClose}>
      <Loaded query={applicant}>
        {text => (
          <p>
            {kindNames()[kind]}. From {text}.
          </p>
        )}
      </Loaded>
      {note && <p class="notice user-text">{note}</p>}
      <TextField
        label="Your answer"
        hint="Optional. The applicant sees it. Approval lets this account open up to ten businesses."
        rows={2}
        maxLength={1000}
        value={answer}
        onChange={setAnswer}
      />
      <div class="row">
        {state !== "approved" && (
          <ActionButton class="primary" onClick={decide("approve")}>
            Approve
          </ActionButton>
        )}
        {state !== "declined" && (
          <ActionButton class="danger" onClick={decide("decline")}>
            Decline
          </ActionButton>
        )}
        {state === "declined" && (
          <ActionButton class="danger" onClick={decide("delete")}>
            Delete
          </ActionButton>
        )}
      </div>
    </Dialog>
  );
}

function Row({
  application: { user, name, kind, note, state, applied_at },
  onReview,
}: {
  application: Application;
  onReview: () => void;
}) {
  const applicant = useQuery(() => describeApplicant(user), [user]).data;
  const approve = async () => {
    await write("post", "/v1/signup/applications/{user}/decision", { user }, { decision: "approve" });
    toast(`${name} is approved. Its account can open up to ten businesses.`);
  };
  return (
    <li class="row between">
      <div class="stack tight user-text">
        <strong>{name}</strong>
        <small>{[kindNames()[kind], applicant, formatDay(applied_at, localZone)].filter(Boolean).join(" · ")}</small>
        {note}
      </div>
      <div class="row">
        {state === "pending" && (
          <ActionButton class="small primary" label={`Approve ${name}`} onClick={approve}>
            Approve
          </ActionButton>
        )}
        <ActionButton class="small" label={`Review ${name}`} onClick={onReview}>
          Review
        </ActionButton>
      </div>
    </li>
  );
}

function Content() {
  const [query, change] = useQueryString();
  const state = states.find(([name]) => name === query.state)?.[0] ?? "pending";
  const [chosen, setChosen] = useState<Application | undefined>(undefined);
  const signup = useQuery(() => read("/v1/signup", {}), []);
  const pages = usePages(
    async page_token => {
      const page = await read("/v1/signup/applications", { state, page_size: 20, page_token });
      return { ...page, rows: page.applications };
    },
    [state],
    { refreshMs: 15_000 },
  );
  return (
    <>
      <Section
        title="Applications"
        action={
          <SelectField
            label="Show"
            hideLabel
            options={states}
            value={state}
            onChange={next => change({ state: next })}
          />
        }
      >
        <PagedList
          pages={pages}
          empty={state === "pending" ? "Nobody is waiting for approval." : `No ${state} applications.`}
        >
          {applications => (
            <ul class="plain-list stack" aria-label="List of applications">
              {applications.map(one => (
                <Row key={one.user} application={one} onReview={() => setChosen(one)} />
              ))}
            </ul>
          )}
        </PagedList>
      </Section>
      <Loaded query={signup}>{({ policy }) => <PolicyForm stored={policy} />}</Loaded>
      {chosen && <Review application={chosen} onClose={() => setChosen(undefined)} />}
    </>
  );
}

export default function Applications() {
  return (
    <AdminPage title="Businesses">
      <FindBusiness />
      <Content />
    </AdminPage>
  );
}

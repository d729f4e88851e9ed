// The guided setup of a new business. Each step is saved at once, so the owner can leave and come back.
import "./setup.css";
import type { ComponentType } from "preact";
import { ProviderContext, readProvider } from "@/api/provider";
import { useQuery } from "@/api/query";
import { readRole } from "@/api/role";
import { useSession } from "@/api/session";
import type { Provider } from "@/api/types";
import type { PageProps } from "@/app/routing";
import { useQueryString } from "@/lib/address";
import { t } from "@/lib/i18n";
import { Loaded, NotFound, Page } from "@/ui/page";
import { GuardedEdits } from "../parts/saving";
import { offerNoun } from "../parts/words";
import { MenuStep, OrdersStep } from "./menu-step";
import { DetailsStep, DoneStep, HoursStep, OffersStep, PhotosStep, type StepProps } from "./steps";

type Step = [name: string, text: string, content: ComponentType<StepProps>, shown?: boolean];

function stepsOf(provider: Provider): Step[] {
  const { kind } = provider;
  const restaurant = kind === "restaurant";
  const steps: Step[] = [
    ["details", t("Details"), DetailsStep],
    ["hours", t("Hours"), HoursStep, restaurant || kind === "sports_club" || kind === "conference_hall"],
    ["offers", restaurant ? t("Tables") : kind === "hotel" ? t("Rooms") : offerNoun(provider).Nouns, OffersStep],
    ["orders", t("Orders"), OrdersStep, restaurant],
    ["menu", t("Menu"), MenuStep, restaurant],
    ["photos", t("Photos"), PhotosStep],
    ["done", t("Done"), DoneStep],
  ];
  return steps.filter(([, , , shown = true]) => shown);
}

function Steps({ provider }: { provider: Provider }) {
  const [{ step }, change] = useQueryString();
  const steps = stepsOf(provider);
  const current = Math.max(
    0,
    steps.findIndex(([name]) => name === step),
  );
  const Content = steps[current]?.[2] ?? DetailsStep;
  const next = () => {
    change({ step: steps[current + 1]?.[0] }, true);
    scrollTo(0, 0);
  };
  return (
    <Page
      title={t("Set up {name}", { name: provider.name })}
      subtitle={t("Step {number} of {count}. You can change everything later.", {
        number: current + 1,
        count: steps.length,
      })}
      class="setup"
    >
      <nav aria-label={t("Steps")}>
        <ol class="plain-list setup-steps">
          {steps.map(([name, text], index) => (
            <li key={name}>
              <a
                href={`/setup/${provider.id}?step=${name}`}
                class={index <= current ? "reached" : undefined}
                aria-current={index === current ? "step" : undefined}
              >
                {text}
              </a>
            </li>
          ))}
        </ol>
      </nav>
      <ProviderContext.Provider value={provider}>
        <GuardedEdits queryLeaves>
          <Content onNext={next} />
        </GuardedEdits>
      </ProviderContext.Provider>
    </Page>
  );
}

export default function Wizard({ id }: PageProps<"id">) {
  const session = useSession();
  const query = useQuery(async () => {
    const provider = await readProvider(id);
    return { provider, role: await readRole(provider.id, session) };
  }, [id]);
  return (
    <Loaded query={query}>
      {({ provider, role }) => (role === "owner" ? <Steps provider={provider} /> : <NotFound />)}
    </Loaded>
  );
}

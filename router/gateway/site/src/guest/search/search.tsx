import { useNavigate, useQueryString, withQuery } from "@/lib/address";
import { isDay } from "@/lib/dates";
import { t } from "@/lib/i18n";
import { Page } from "@/ui/page";
import { Unfinished } from "../shared/unfinished";
import { criteriaOf, criteriaQuery } from "./criteria";
import { Directory } from "./directory";
import { Results } from "./results";
import { SearchForm } from "./search-form";
import { FinderLink } from "../joint/finder-link";
import { TableResults } from "./tables";
import "./search.css";

export default function Search() {
  const [query] = useQueryString();
  const navigate = useNavigate();
  const criteria = criteriaOf(query);
  const hasSearched = isDay(query.from);
  return (
    <Page
      title={hasSearched ? t("Search") : t("Book a room, a table and more")}
      subtitle={!hasSearched && t("See what is free and what it costs in total, and book it directly.")}
    >
      <Unfinished />
      <SearchForm
        key={JSON.stringify(criteria)}
        criteria={criteria}
        hasResults={hasSearched}
        onSearch={next => navigate(withQuery("/search", { ...criteriaQuery(next), sort: query.sort }))}
      />
      {hasSearched && ["hall", "band"].includes(criteria.kind) && <FinderLink from={criteria.from} />}
      {!hasSearched ? (
        <Directory />
      ) : criteria.kind === "table" ? (
        <TableResults criteria={criteria} />
      ) : (
        <Results criteria={criteria} />
      )}
    </Page>
  );
}

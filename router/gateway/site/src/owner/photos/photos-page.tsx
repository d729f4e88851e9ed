import { useProvider } from "@/api/provider";
import { t } from "@/lib/i18n";
import { Section } from "../parts/section";
import { SettingsPage } from "../settings/frame";
import { PhotoEditor } from "./photos";

export default function PhotosPage() {
  return (
    <SettingsPage title={t("Photos")}>
      <Section
        title={t("Photos of your business")}
        help={t("They appear on your page. The cover photo also appears in search results and link previews.")}
      >
        <PhotoEditor of="provider" subject={useProvider()} />
      </Section>
    </SettingsPage>
  );
}

import { useProvider } from "@/api/provider";
import { Section } from "../parts/section";
import { SettingsPage } from "../settings/frame";
import { PhotoEditor } from "./photos";

export default function PhotosPage() {
  return (
    <SettingsPage title="Photos">
      <Section
        title="Photos of your business"
        help="They appear on your page. The cover photo also appears in search results and link previews."
      >
        <PhotoEditor of="provider" subject={useProvider()} />
      </Section>
    </SettingsPage>
  );
}

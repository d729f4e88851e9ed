// Adds, describes, orders and deletes the photos of a provider or an offer. Each change is saved at once.
import "./photos.css";
import { useState } from "preact/hooks";
import { write } from "@/api/client";
import type { Schemas } from "@/api/types";
import { t } from "@/lib/i18n";
import { ActionButton, ErrorMessage, Form, useAction } from "@/ui/action";
import { confirm, Dialog } from "@/ui/dialog";
import { Field, TextField } from "@/ui/fields";
import { Badge, Photo } from "@/ui/page";
import { scaleDown } from "./scale";

type Picture = Schemas["Photo"];

function CaptionDialog({ photo, onClose }: { photo: Picture; onClose: () => void }) {
  const [caption, setCaption] = useState(photo.caption ?? "");
  const save = async () => {
    await write("patch", "/v1/photos/{id}", { id: photo.id }, { caption });
    onClose();
  };
  return (
    <Dialog title={t("Describe the photo")} onClose={onClose}>
      <Photo photo={photo} />
      <Form onSubmit={save} submit={t("Save caption")}>
        <TextField
          label={t("Caption")}
          hint={t("Screen readers read it to guests who cannot see the photo.")}
          maxLength={200}
          value={caption}
          onChange={setCaption}
        />
      </Form>
    </Dialog>
  );
}

function PhotoCard({ photo, position }: { photo: Picture; position: number }) {
  const [describing, setDescribing] = useState(false);
  const { id } = photo;
  const moveTo = (to: number) => write("patch", "/v1/photos/{id}", { id }, { position: to });
  const remove = async () => {
    if (await confirm({ title: t("Delete this photo?"), button: t("Delete photo"), danger: true }))
      await write("delete", "/v1/photos/{id}", { id });
  };
  return (
    <li class="stack tight">
      <Photo photo={photo} />
      {position === 1 && <Badge tone="info">{t("Cover photo")}</Badge>}
      {photo.caption && <small>{photo.caption}</small>}
      <div class="row">
        <ActionButton
          class="small"
          label={t("Caption of photo {position}", { position })}
          onClick={() => setDescribing(true)}
        >
          {t("Caption")}
        </ActionButton>
        {position > 1 && (
          <ActionButton class="small" label={t("Make cover: photo {position}", { position })} onClick={() => moveTo(1)}>
            {t("Make cover")}
          </ActionButton>
        )}
        {position > 2 && (
          <ActionButton
            class="small"
            label={t("Earlier: photo {position}", { position })}
            onClick={() => moveTo(position - 1)}
          >
            {t("Earlier")}
          </ActionButton>
        )}
        <ActionButton class="small danger" label={t("Delete photo {position}", { position })} onClick={remove}>
          {t("Delete")}
        </ActionButton>
      </div>
      {describing && <CaptionDialog photo={photo} onClose={() => setDescribing(false)} />}
    </li>
  );
}

interface Props {
  of: "provider" | "offer";
  /** Pass it from a query, which is read again after each change. A change gives it a new version. */
  subject: { id: string; photos?: Picture[] };
  /** The longest side in pixels, for pictures that are only shown small. */
  sideMax?: number;
}

export function PhotoEditor({ of, subject: { id, photos = [] }, sideMax }: Props) {
  const { busy, error, run } = useAction();
  const [progress, setProgress] = useState("");
  const path = of === "provider" ? "/v1/providers/{id}/photos" : "/v1/offers/{id}/photos";
  const upload = (input: HTMLInputElement) => {
    const files = [...(input.files ?? [])];
    input.value = "";
    void run(async () => {
      for (const [index, file] of files.entries()) {
        setProgress(t("Uploading photo {number} of {count}…", { number: index + 1, count: files.length }));
        await write("post", path, { id }, await scaleDown(file, sideMax));
      }
    });
  };
  return (
    <div class="stack">
      {photos.length > 0 && (
        <ul class="plain-list photo-editor" aria-label={t("Photos")}>
          {photos.map((photo, index) => (
            <PhotoCard key={photo.id} photo={photo} position={index + 1} />
          ))}
        </ul>
      )}
      <div class="photo-upload" aria-busy={busy}>
        <Field
          label={t("Add photos")}
          hint={busy ? progress : t("JPEG, PNG or WebP. The first is the cover.")}
          disabled={busy}
        >
          {control => (
            <input {...control} type="file" accept="image/*" multiple onChange={event => upload(event.currentTarget)} />
          )}
        </Field>
      </div>
      <ErrorMessage error={error} />
    </div>
  );
}

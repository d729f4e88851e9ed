import { t } from "@/lib/i18n";
import { InputError } from "@/ui/refusals";

const SIDE_MAX = 1600;

/** The picture upright and at most `sideMax` pixels long, so that guests do not download a camera's whole file. */
export async function scaleDown(file: File, sideMax = SIDE_MAX): Promise<Blob> {
  const unreadable = () =>
    new InputError(t("{name} cannot be read as a picture. Use a JPEG, PNG or WebP file.", { name: file.name }));
  const picture = await createImageBitmap(file).catch(() => Promise.reject(unreadable()));
  const scale = Math.min(1, sideMax / Math.max(picture.width, picture.height));
  const canvas = document.createElement("canvas");
  canvas.width = Math.max(1, Math.round(picture.width * scale));
  canvas.height = Math.max(1, Math.round(picture.height * scale));
  const context = canvas.getContext("2d");
  if (!context) throw unreadable();
  context.fillStyle = "#fff"; // JPEG has no transparency
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.imageSmoothingQuality = "high";
  context.drawImage(picture, 0, 0, canvas.width, canvas.height);
  picture.close();
  const scaled = await new Promise<Blob | null>(resolve => canvas.toBlob(resolve, "image/jpeg", 0.82));
  if (!scaled) throw unreadable();
  return scaled;
}

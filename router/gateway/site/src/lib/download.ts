/** Saves a file that was read with readFile. Unlike a link, that also works with a guest's key. */
export function download(file: Blob, name: string) {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(file);
  link.download = name;
  link.click();
  setTimeout(() => URL.revokeObjectURL(link.href), 60_000);
}

export const downloadJson = (data: unknown, name: string) =>
  download(new Blob([JSON.stringify(data, null, 2)], { type: "application/json" }), `${name}.json`);

/** Follows a link of the staff's navigation, also from under "More". */
export async function staffPage (page, name) {
  const bar = page.getByRole ("navigation", { name: "Staff pages" }), link = bar.getByRole ("link", { name, includeHidden: true });
  await link.waitFor ({ state: "attached" });
  if (!await link.isVisible ()) await bar.getByRole ("button", { name: "More" }).click ();
  await link.click ();
}

/** Whether the site was opened as the booking form inside a business's own site. It then has no header and no login. */
export const isEmbedded = location.pathname.startsWith("/embed/");

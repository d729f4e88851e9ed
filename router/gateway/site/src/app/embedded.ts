export const isInsideForm = (path: string) => path.startsWith("/embed/");

/**
 * Whether the site was opened as the booking form inside a business's own site. It then sends no cookie and shows only
 * the pages below /embed, so the framing site cannot trick anybody into acting with their login. Being framed is enough,
 * because the gateway also allows it for other spellings of the address, such as /%65mbed/.
 */
export const isEmbedded = window.top !== window.self || isInsideForm(location.pathname);

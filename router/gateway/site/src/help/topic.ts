export interface Topic {
  /** The last part of its address. */
  name: string;
  title: string;
  summary: string;
  /** `scripts/site --screenshots` renews the pictures. */
  picture: { url: string; alt: string };
  /** A heading and its paragraphs. *Stars* mark the words that are on the screen. */
  sections: [heading: string, ...paragraphs: string[]][];
}

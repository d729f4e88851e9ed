// What tools/build.ts provides.

/** The address of each language's translations. */
declare const CATALOGUES: Record<string, string>;

declare module "*.css";
declare module "*.webp" {
  const url: string;
  export default url;
}

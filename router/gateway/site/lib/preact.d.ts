// What the site uses of lib/preact.js (htm's build of preact with its hooks), for the type check.
export const html: (strings: TemplateStringsArray, ...values: any[]) => any;
export function render (what: any, where: Element): void;
export function useEffect (effect: () => void | (() => void), dependencies?: any[]): void;
export function useRef<T> (value: T): { current: T };
export function useState<T> (value: T | (() => T)): [T, (value: T | ((old: T) => T)) => void];

import { t } from './instance.ts';

/**
 * A function that translates a key built at run time. The caller must ensure that the key exists (see
 * `AssertTranslated` in `content`).
 */
export type Translate = (key: string, params: Readonly<Record<string, string | number>>) => string;

/** Translates a dynamic key into the current language. For a static key, use `t`, which is type-checked. */
export const translate: Translate = t as unknown as Translate;

import type { LeafPath, Resources } from '#i18n';

/** The translation keys in section `P` of namespace `N`. */
export type TranslationKeyOf<N extends keyof Resources, P extends keyof Resources[N]> = LeafPath<
  Resources[N][P]
>;

/**
 * Resolves to `true` only if every member of `Wanted` is in `Known`. Assigning `true` to this type causes a
 * compile error when an event, reason or command has no translation.
 */
export type AssertTranslated<Wanted extends string, Known extends string> = [Exclude<Wanted, Known>] extends [
  never,
]
  ? true
  : { readonly withoutText: Exclude<Wanted, Known> };

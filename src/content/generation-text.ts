import type { World } from '#domain';
import type { Translate } from '#i18n';

/**
 * Adapts `translate` to a world or setup. The generation is the i18next context, so on a current cluster a key
 * such as `title_current` takes the place of `title`. Prefer wording that suits both generations.
 */
export const translateFor =
  ({ generation }: Pick<World, 'generation'>, translate: Translate): Translate =>
  (key, params) =>
    translate(key, generation === undefined ? params : { context: generation, ...params });

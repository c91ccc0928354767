import { describeWeakness } from '#content';
import type { Weakness } from '#domain';
import { t, translate } from '#i18n';

/** Names the weaknesses that keep a run from gold. Empty if there are none. */
export function formatWeaknesses(weaknesses: readonly Weakness[] = []): string {
  const texts = [...new Set(weaknesses.map((one) => describeWeakness(one, translate)))];
  return texts.length === 0
    ? ''
    : t('class:desk.weaknesses', { count: texts.length, list: texts.join('; ') });
}

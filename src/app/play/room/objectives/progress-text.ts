import type { ConditionProgress, StepCondition } from '#domain/selectors';
import type { Translate } from '#i18n';

/** The requirements whose items need more than their name. */
const itemKeys: Partial<Record<StepCondition['kind'], 'disk' | 'access'>> = {
  volumesReady: 'disk',
  everyoneServed: 'access',
  faultSurvived: 'access',
  shiftOver: 'access',
};

/** Returns the display name of one item that a requirement counts, such as a disk or node. */
export function formatRequiredItemName(need: StepCondition, name: string, translate: Translate): string {
  const key = itemKeys[need.kind];
  return key === undefined ? name : translate(`room:progress.${key}`, { name });
}

/**
 * Lists the missing items of a partly met requirement, or says that it is waiting for an event. Otherwise
 * returns an empty string.
 */
export function formatMissingItems(
  need: StepCondition,
  progress: ConditionProgress,
  translate: Translate,
): string {
  const { done, wanted, parts, isAwaited } = progress;
  if (isAwaited) return translate(`room:progress.${need.kind === 'shiftOver' ? 'onCall' : 'awaited'}`, {});
  const missing = parts
    .filter(({ isSatisfied }) => !isSatisfied)
    .map(({ name }) => formatRequiredItemName(need, name, translate));
  // If there are more candidates than required, no particular item is missing.
  if (done === 0 || done === wanted || missing.length === 0 || parts.length > wanted) return '';
  return translate('room:progress.missing', { parts: missing.join(', ') });
}

/** Summarizes progress toward a requirement. Returns an empty string if there is nothing to count. */
export function formatProgress(
  need: StepCondition,
  progress: ConditionProgress,
  translate: Translate,
): string {
  const { done, wanted, isAwaited } = progress;
  const missing = formatMissingItems(need, progress, translate);
  if (isAwaited || wanted === 1 || done === wanted) return missing;
  const count = translate('room:progress.count', { done, wanted });
  return missing === '' ? count : `${count}, ${missing}`;
}

import type { Authorship, HistoryActivity, HistoryEntry, PolicyChange } from '#classroom';
import { i18n, selectTranslation, t } from '#i18n';
import { formatDateTime, formatDecimal } from '../../trainee/activity-text.ts';
import { formatPoints } from '../../trainee/grade-text.ts';

export const formatActivityTitle = ({ titles, levelId }: HistoryActivity): string =>
  selectTranslation(titles, i18n.language) ?? levelId;

function describeSettingChange({ setting, from, to }: Extract<PolicyChange, { kind: 'settingChanged' }>) {
  const format = (value: number | null) => {
    if (value === null) return t('grading:history.noValue');
    return setting === 'dueAt' ? formatDateTime(value) : formatDecimal(value);
  };
  return t(`grading:history.setting.${setting}`, { from: format(from), to: format(to) });
}

/** Describes a change without naming its trainee or activity. */
export function describeChange(entry: HistoryEntry): string {
  if (entry.kind === 'settingChanged') return describeSettingChange(entry);
  if (entry.kind === 'ruleChanged')
    return t('grading:history.ruleChanged', {
      from: t(`courses:rules.${entry.from}`),
      to: t(`courses:rules.${entry.to}`),
    });
  if (entry.kind !== 'workRemoved') return t(`grading:history.${entry.kind}`);
  return entry.percent === null
    ? t('grading:history.work.ungraded')
    : t(`grading:history.work.${entry.grade ?? 'graded'}`, { points: formatPoints(entry.percent) });
}

/** Lists what became of a removal later. */
export function listFollowUps({
  restored,
  purged,
}: HistoryEntry): readonly (Authorship & { text: string })[] {
  return [
    ...(restored === undefined ? [] : [{ ...restored, text: t('grading:history.restored') }]),
    ...(purged === undefined ? [] : [{ ...purged, text: t('grading:history.purged') }]),
  ];
}

/** Names the trainee and the activity that a change concerns. Empty for a change to the whole course. */
export const describeSubject = ({ trainee, activity }: HistoryEntry): string =>
  [trainee?.name, activity && formatActivityTitle(activity)].filter(Boolean).join(' · ');

import {
  type Authorship,
  findVoiding,
  type GradesByRule,
  gradingRules,
  type HistoryActivity,
  type HistoryEntry,
  listEntriesOfRemoval,
  type PolicyChange,
  type RemovalPreview,
} from '#classroom';
import { i18n, selectTranslation, t } from '#i18n';
import { formatDateTime, formatDecimal } from '../../trainee/activity-text.ts';
import { formatPoints } from '../../trainee/grade-text.ts';

export const formatActivityTitle = ({ titles, levelId }: HistoryActivity): string =>
  selectTranslation(titles, i18n.language) ?? levelId;

/** States kept grades, and names their rules if the rule makes a difference. */
export function formatKeptGrades(grades: GradesByRule): string {
  const [first, ...others] = gradingRules.map((rule) => grades[rule]?.percent);
  if (others.every((percent) => percent === first)) return formatPoints(first ?? 0);
  return gradingRules
    .flatMap((rule) => {
      const grade = grades[rule];
      return grade ? t(`grading:history.underRule.${rule}`, { points: formatPoints(grade.percent) }) : [];
    })
    .join(', ');
}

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
  if (entry.kind === 'gradeVoided')
    return t('grading:history.gradeVoided', { points: formatKeptGrades(entry.grades) });
  if (entry.kind === 'workRemoved' && entry.move !== undefined)
    return entry.grade === 'kept'
      ? t('teams:history.movedKept', { ...entry.move, points: formatKeptGrades(entry.grades) })
      : t('teams:history.moved', { ...entry.move });
  const change = entry.kind === 'workRemoved' ? describeWork(entry) : t(`grading:history.${entry.kind}`);
  return entry.isReplaced ? t('grading:history.replaced', { change }) : change;
}

function describeWork({ percent, grade, grades }: HistoryEntry & { readonly kind: 'workRemoved' }): string {
  if (grade === 'kept') return t('grading:history.work.kept', { points: formatKeptGrades(grades) });
  if (percent !== null)
    return t(`grading:history.work.${grade ?? 'graded'}`, { points: formatPoints(percent) });
  return t(grade === 'voided' ? 'grading:history.work.keptVoided' : 'grading:history.work.ungraded');
}

function describeRestore({ restoredAs, keptAtRestore }: HistoryEntry): string {
  if (restoredAs !== undefined) return t('grading:history.restoredAs', { name: restoredAs });
  return keptAtRestore === undefined
    ? t('grading:history.restored')
    : t('grading:history.restoredKept', { points: formatKeptGrades(keptAtRestore.grades) });
}

/** Says whom a restore affects, and how. A team's removal is restored for all of its members. */
export function describeRestoreEffect(history: readonly HistoryEntry[], entry: HistoryEntry): string {
  if (entry.kind === 'activityRemoved') return t('grading:history.restoreBody.activity');
  const name = entry.trainee?.name ?? '';
  if (entry.kind === 'traineeRemoved') return t('grading:history.restoreBody.trainee', { name });
  if (entry.kind === 'gradeVoided')
    return t('grading:history.restoreBody.grade', { name, points: formatKeptGrades(entry.grades) });
  const members = listEntriesOfRemoval(history, entry).flatMap((one) => {
    if (one.kind !== 'workRemoved' || !one.canRestore) return [];
    return one.percent === null ? one.trainee.name : `${one.trainee.name} (${formatPoints(one.percent)})`;
  });
  return t('grading:history.restoreBody.work', { names: members.join(', ') });
}

/** Lists what became of a removal later. */
export function listFollowUps(
  entry: HistoryEntry,
  history: readonly HistoryEntry[] = [],
): readonly (Authorship & { text: string })[] {
  const followUps = [
    [entry.restored, describeRestore(entry)],
    [findVoiding(history, entry), t('grading:history.voided')],
    [entry.purged, t('grading:history.purged')],
  ] as const;
  return followUps.flatMap(([change, text]) => (change ? { at: change.at, by: change.by, text } : []));
}

/** Names the trainee and the activity that a change concerns. Empty for a change to the whole course. */
export const describeSubject = ({ trainee, activity }: HistoryEntry): string =>
  [trainee?.name, activity && formatActivityTitle(activity)].filter(Boolean).join(' · ');

/** Names the subject of a removal, which is the team if all of its members were removed together. */
export const describeRemovalSubject = (entry: HistoryEntry): string =>
  describeSubject(entry.kind === 'workRemoved' && entry.team ? { ...entry, trainee: entry.team } : entry);

/** Lists the grade that each member of a team has, and the one that they would keep. */
export const listMemberGrades = ({ members = [] }: RemovalPreview): readonly string[] =>
  members.map(({ name, percent, kept, current }) => {
    if (current?.source === 'override')
      return t('teams:remove.override', { name, points: formatPoints(current.percent) });
    return percent === null && kept === undefined
      ? t('teams:remove.noGrade', { name })
      : `${name}: ${formatPoints(Math.max(percent ?? 0, kept ?? 0))}`;
  });

/** Words the choice between keeping and voiding a grade. Returns null if a removal puts no grade at stake. */
export function describeGradeChoice({ percent, kept, current, canKeepGrade, members }: RemovalPreview) {
  if (members?.some((one) => one.percent !== null || one.kept !== undefined))
    return {
      label: t('teams:remove.grades'),
      options: (['keep', 'void'] as const).map((id) => ({ id, label: t(`teams:remove.${id}`) })),
    };
  if (!canKeepGrade || (percent === null && kept === undefined)) return null;
  const points = formatPoints(Math.max(percent ?? 0, kept ?? 0));
  return {
    label:
      current === undefined
        ? t('grading:remove.current.none')
        : t(`grading:remove.current.${current.source}`, { points: formatPoints(current.percent) }),
    options: (['keep', 'void'] as const).map((id) => ({ id, label: t(`grading:remove.${id}`, { points }) })),
  };
}

import {
  type ActivitySettings,
  type CourseActivity,
  DEFAULT_WEIGHT,
  type GradebookCell,
  OWN_DESIGN,
} from '#classroom';
import { i18n, selectTranslation, t } from '#i18n';
import { roundPercent } from '#kernel';
import { findModule } from '../../platform/progress/course-order.ts';
import { localize } from '../../shell/module-title.ts';

type Nameable = Pick<CourseActivity, 'kind' | 'levelId' | 'titles' | 'year'>;

/** Returns each activity with a name that shows its kind. Labs are numbered. */
export function withNames<T extends Nameable>(
  activities: readonly T[],
): readonly (T & { readonly name: string })[] {
  let labs = 0;
  return activities.map((activity) => {
    const { kind, levelId, titles, year } = activity;
    labs += Number(kind === 'lab');
    const title = selectTranslation(titles, i18n.language) ?? levelId;
    const yearKey = year?.design === OWN_DESIGN ? 'ownYear' : 'year';
    return { ...activity, name: t(`courses:name.${year ? yearKey : kind}`, { number: labs, title }) };
  });
}

export type NamedActivity = CourseActivity & { readonly name: string };

/** Splits a personal code into two groups, which makes it easier to copy. */
export const formatPersonalCode = (code: string): string => `${code.slice(0, 4)}-${code.slice(4)}`;

export const formatDateTime = (time: number): string =>
  new Intl.DateTimeFormat(i18n.language, { dateStyle: 'medium', timeStyle: 'short' }).format(time);

export const formatPercentage = (percent: number): string =>
  new Intl.NumberFormat(i18n.language, { style: 'percent', maximumFractionDigits: 1 }).format(
    roundPercent(percent) / 100,
  );

export const formatDecimal = (value: number): string =>
  new Intl.NumberFormat(i18n.language, { maximumFractionDigits: 2 }).format(value);

export const formatWeight = (weight: number): string =>
  weight === 0 ? t('grading:ungraded') : t('grading:weightOf', { weight: formatDecimal(weight) });

/** Describes an activity's schedule, homework limits and any options that differ from the defaults. */
export function listSettingTexts(settings: ActivitySettings): readonly string[] {
  const { day, start, minutes, dueAt, attempts, hints, coach, clusterView, realTime } = settings;
  const { answerHint, fixedSeed, weight = DEFAULT_WEIGHT } = settings;
  // Teaching time has its own row, which names the module.
  const module = settings.teaching === undefined ? findModule(settings.introduction ?? '') : undefined;
  return [
    day !== undefined && t('courses:facts.day', { day }),
    start,
    minutes !== undefined && t('courses:facts.minutes', { minutes }),
    module !== undefined && t('app:next.step.introduction', { title: localize(module.title) }),
    dueAt !== undefined && t('courses:facts.due', { date: formatDateTime(dueAt) }),
    attempts !== undefined && t('courses:facts.attempts', { count: attempts }),
    settings.teams !== undefined && t('teams:size', { size: settings.teams }),
    hints === false && t('courses:facts.noHints'),
    hints !== false && answerHint === false && t('courses:facts.noAnswerHint'),
    coach === false && t('courses:facts.noCoach'),
    clusterView === false && t('courses:facts.noClusterView'),
    settings.onYourOwn === true && t('courses:facts.onYourOwn'),
    realTime === true && t('courses:facts.realTime'),
    fixedSeed === true && t('courses:facts.fixedSeed'),
    weight !== DEFAULT_WEIGHT && formatWeight(weight),
  ].filter((text) => typeof text === 'string');
}

/** Returns a warning if an activity is scheduled earlier than the one that precedes it in the list. */
export function describeOrderProblem(
  previous: ActivitySettings | undefined,
  { day = 1, start }: ActivitySettings,
): string | undefined {
  if (previous?.start === undefined || start === undefined) return undefined;
  const order = day - (previous.day ?? 1) || start.localeCompare(previous.start);
  return order < 0 ? t('courses:facts.tooEarly') : undefined;
}

/** Explains why a cell has no grade. */
export function formatMissingGrade({ state }: CourseActivity, cell: GradebookCell | null): string {
  if (cell === null) return t('courses:status.notStarted');
  const reason = cell.attempts.find(({ ungraded }) => ungraded !== undefined)?.ungraded;
  if (reason !== undefined) return t(`courses:ungraded.${reason}`);
  const isUnverified =
    cell.exam === 'unverified' ||
    cell.attempts.some(({ attempt, doubt }) => attempt === cell.attempt && doubt !== null);
  if (isUnverified) return t('class:attempts.status.unverified');
  return t(
    state === 'closed' && cell.exam === undefined
      ? 'courses:status.unfinished'
      : 'class:attempts.status.running',
  );
}

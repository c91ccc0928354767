import type { TFunction } from 'i18next';
import type { ltiRoutes, ResponseOf } from '#api';
import { getPassGrade } from '#exam';
import { selectTranslation } from '#i18n';
import { levelActivities } from '#session';
import { levelsInTeachingOrder } from '../../platform/progress/course-order.ts';
import { getLevelTitleAndSummary } from '../../shell/level-title.ts';
import { formatModuleTitleOfLevel } from '../../shell/module-title.ts';
import { normalizeText } from '../../shell/normalize-text.ts';

export type LtiCatalog = ResponseOf<typeof ltiRoutes.getCatalog>;

/** A lab or exam that an instructor can add to an LMS course, described in the current language. */
export interface CatalogEntry {
  readonly kind: 'level' | 'exam';
  readonly id: string;
  readonly topic: string;
  readonly title: string;
  readonly summary: string;
  /** The duration, difficulty and skills, as far as they are known. */
  readonly details: string;
}

/** Lists the built-in labs in teaching order, followed by the custom labs and the exams. */
export function listCatalogEntries(
  { customLevels, exams }: LtiCatalog,
  t: TFunction<['lti', 'app']>,
  language: string,
): readonly CatalogEntry[] {
  const translate = <T>(texts: Readonly<Record<string, T>>) =>
    selectTranslation(texts, language) ?? Object.values(texts)[0];
  const builtIn = levelsInTeachingOrder.filter(({ id }) => !customLevels.some((custom) => custom.id === id));
  return [
    ...builtIn.map(({ id, course, kind }) => ({
      kind: 'level' as const,
      id,
      topic: formatModuleTitleOfLevel(id),
      ...getLevelTitleAndSummary(id, language, {}),
      details:
        course === null
          ? ''
          : [
              t('app:course.minutes', { minutes: course.minutes }),
              t(`app:course.difficulty.${course.difficulty}`),
              t('picker.passGrade', { points: getPassGrade(levelActivities[kind].hasDiagnosis) }),
              course.skills.map((skill) => t(`app:course.skill.${skill}`)).join(', '),
            ].join(' · '),
    })),
    ...customLevels.map(({ id, titles }) => ({
      kind: 'level' as const,
      id,
      topic: t('picker.customLabs'),
      title: translate(titles) ?? id,
      summary: '',
      details: '',
    })),
    ...exams.map(({ id, minutes, text }) => ({
      kind: 'exam' as const,
      id,
      topic: t('picker.exams'),
      title: translate(text)?.title ?? id,
      summary: translate(text)?.lead ?? '',
      details: t('picker.timeLimit', { minutes }),
    })),
  ];
}

/** Returns the entries that contain every search term. */
export function searchCatalog(entries: readonly CatalogEntry[], query: string): readonly CatalogEntry[] {
  const terms = normalizeText(query).split(' ');
  return entries.filter(({ id, topic, title, summary, details }) => {
    const text = normalizeText([id, topic, title, summary, details].join(' '));
    return terms.every((term) => text.includes(term));
  });
}

import type { CourseCatalog } from '#classroom';
import { i18n, selectTranslation, t } from '#i18n';
import type { CourseMetadata } from '#levels';
import { type LevelActivityKind, toYearLevelId } from '#session';
import { levelsInTeachingOrder } from '../../../platform/progress/course-order.ts';
import { useServices } from '../../../platform/services.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { formatLevelNumber } from '../../../shell/level-title.ts';
import { formatModuleTitleOfLevel } from '../../../shell/module-title.ts';

/** A level that an instructor can choose for a class or a course. */
export interface LevelChoice {
  readonly id: string;
  readonly title: string;
  /** The title with the level's number. */
  readonly label: string;
  /** The module, or the place where a custom level is stored. */
  readonly group: string;
  /** The topics, duration and difficulty. */
  readonly facts: readonly string[];
  readonly minutes: number | undefined;
  /** Whether the level exists only in this browser, and must therefore be uploaded. */
  readonly isLocal: boolean;
  /** A custom level counts as a lab, because its kind is not known until it is loaded. */
  readonly kind: LevelActivityKind;
}

const describe = (course: CourseMetadata | null): readonly string[] =>
  course === null
    ? []
    : [
        course.skills.map((skill) => t(`app:course.skill.${skill}`)).join(', '),
        t('app:course.minutes', { minutes: course.minutes }),
        t(`app:course.difficulty.${course.difficulty}`),
      ];

/** Lists the levels in this browser, those in the server's data folder, and the built-in levels. */
export function useLevelChoices(serverLevels: CourseCatalog['levels']): readonly LevelChoice[] {
  const ownLevels = useStore(useServices().ownLevels);
  const toChoice = (
    id: string,
    title: string | undefined,
    group: string,
    course: CourseMetadata | null = null,
    kind: LevelActivityKind = 'lab',
  ) => {
    const label = title && course ? `${formatLevelNumber(id)} · ${title}` : title;
    return {
      id,
      title: title || id,
      label: label || id,
      group,
      facts: describe(course),
      minutes: course?.minutes,
      isLocal: id in ownLevels,
      kind,
    };
  };
  const builtIn = levelsInTeachingOrder.filter(({ id }) => !serverLevels.some((level) => level.id === id));
  return [
    ...Object.entries(ownLevels)
      .filter(([, { isReady }]) => isReady)
      .map(([id, { text }]) =>
        toChoice(id, selectTranslation(text, i18n.language)?.title, t('class:trainer.own')),
      ),
    ...serverLevels.map(({ id, titles }) =>
      toChoice(id, selectTranslation(titles, i18n.language), t('class:trainer.beside')),
    ),
    ...builtIn.map(({ id, text, course, kind }) =>
      toChoice(id, selectTranslation(text, i18n.language)?.title, formatModuleTitleOfLevel(id), course, kind),
    ),
  ];
}

/** A typical year takes ten minutes for each quarter, and a few more for the result. */
const YEAR_MINUTES = 45;

/** Lists the years of the built-in design challenges. */
export function listYearChoices(
  levels: readonly LevelChoice[],
): readonly (LevelChoice & { readonly challengeId: string })[] {
  return levels
    .filter(({ id }) => levelsInTeachingOrder.some((level) => level.id === id && level.offersYear))
    .map((challenge) => ({
      ...challenge,
      id: toYearLevelId(challenge.id),
      kind: 'year',
      challengeId: challenge.id,
      label: t('class:years.label', { title: challenge.label }),
      group: t('class:years.group'),
      facts: [t('app:course.minutes', { minutes: YEAR_MINUTES })],
      minutes: YEAR_MINUTES,
    }));
}

/** Groups levels under their headings, in the order in which the headings first appear. */
export function groupLevelChoices(
  choices: readonly LevelChoice[],
): readonly (readonly [string, readonly LevelChoice[]])[] {
  const headings = new Set(choices.map(({ group }) => group));
  return [...headings].map((heading) => [heading, choices.filter(({ group }) => group === heading)]);
}

import { useTranslation } from 'react-i18next';
import type { ChapterId } from '#levels';
import { LevelCard } from './level-card.tsx';
import type { CourseLevel } from './use-course-levels.ts';

/** A chapter with all its levels. `matches` holds those that pass the filter. */
export interface CourseChapter {
  readonly id: ChapterId;
  readonly levels: readonly CourseLevel[];
  readonly matches: readonly CourseLevel[];
}

export const chapterHeadingId = (chapter: ChapterId): string => `chapter-${chapter}`;

/** Shows how many of the levels the trainee has completed. */
export function CompletionCount({ levels }: { readonly levels: readonly CourseLevel[] }) {
  const { t } = useTranslation('app');
  const done = levels.filter(({ state }) => state === 'mastered').length;
  return <span className="course-count">{t('course.mastered', { done, all: levels.length })}</span>;
}

/** A chapter's heading, completion count and level tiles. */
export function ChapterSection(props: {
  readonly chapter: CourseChapter;
  readonly onArchiveChange: () => void;
}) {
  const { t } = useTranslation('app');
  const { id, levels, matches } = props.chapter;
  const titleId = chapterHeadingId(id);
  return (
    <section className="course-chapter" aria-labelledby={titleId}>
      <div className="course-chapter-head">
        <h2 id={titleId} tabIndex={-1}>
          {t(`course.chapter.${id}`)}
        </h2>
        <CompletionCount levels={levels} />
      </div>
      <ol className="course-levels">
        {matches.map((level) => (
          <li key={level.id}>
            <LevelCard level={level} onArchiveChange={props.onArchiveChange} />
          </li>
        ))}
      </ol>
    </section>
  );
}

import { useTranslation } from 'react-i18next';
import { CompletionCount, type CourseChapter, chapterHeadingId } from './chapter-section.tsx';
import { CUSTOM_LEVELS_HEADING_ID } from './custom-levels-section.tsx';

/** Links to the chapters. Each is drawn as a row of racks that light up as levels are completed. */
export function ChapterLinks({ chapters }: { readonly chapters: readonly CourseChapter[] }) {
  const { t } = useTranslation('app');
  return (
    <nav className="course-contents" aria-label={t('course.contents')}>
      <ul>
        {chapters.map(({ id, levels }) => (
          <li key={id}>
            <button type="button" onClick={() => scrollToHeading(chapterHeadingId(id))}>
              <span>{t(`course.chapter.${id}`)}</span>
              <span className="course-racks" aria-hidden="true">
                {levels.map((level) => (
                  <span key={level.id} data-state={level.state} />
                ))}
              </span>
              <span className="u-hidden">
                <CompletionCount levels={levels} />
              </span>
            </button>
          </li>
        ))}
        <li>
          <button type="button" onClick={() => scrollToHeading(CUSTOM_LEVELS_HEADING_ID)}>
            {t('own.title')}
          </button>
        </li>
      </ul>
    </nav>
  );
}

/** Scrolls to a heading. Anchor links cannot be used because the URL fragment holds the route. */
function scrollToHeading(headingId: string): void {
  const heading = document.getElementById(headingId);
  heading?.scrollIntoView({ block: 'start' });
  heading?.focus({ preventScroll: true });
}

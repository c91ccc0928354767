import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import { formatDay } from '#i18n';
import { hrefOf } from '../routes/route.ts';
import { CourseFactsLine } from '../shell/course-facts-line.tsx';
import { useLevelTexts } from '../shell/level-title.ts';
import { caseOfDay, dayOf } from './case-of-day.ts';

/** A card that links to today's challenge. */
export function DayCard() {
  const { t } = useTranslation('app');
  const textsOf = useLevelTexts();
  const now = new Date();
  const today = caseOfDay(dayOf(now), levelIndex);
  if (today === null) return null;
  const { title } = textsOf(today.levelId);
  return (
    <section className="app-card next-card" aria-labelledby="day-case">
      <div>
        <h2 className="app-eyebrow" id="day-case">
          {t('day.title', { day: formatDay(now) })}
        </h2>
        <p className="next-name">{title}</p>
        <p>{t('day.body')}</p>
        <CourseFactsLine levelId={today.levelId} />
      </div>
      <a className="app-button" href={hrefOf({ screen: 'play', ...today })}>
        {t('day.go')}
      </a>
    </section>
  );
}

import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import { formatLongDate } from '#i18n';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { LevelMetadataLine } from '../../shell/level-metadata-line.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { formatLocalDate, getDailyChallenge, hasReachedCase } from './daily-challenge.ts';
import '../../shell/next-card.css';

/** A card that links to the briefing of today's challenge, if the trainee has reached its case. */
export function DailyChallengeCard() {
  const { t } = useTranslation('app');
  const textsOf = useLevelTitleLookup();
  const progress = useStore(useServices().progress);
  const now = new Date();
  const today = getDailyChallenge(formatLocalDate(now), levelIndex);
  if (today === null || !hasReachedCase(progress, today.levelId)) return null;
  const { title } = textsOf(today.levelId);
  return (
    <Card as="section" className="next-card" aria-labelledby="day-case">
      <div>
        <h2 className="app-eyebrow" id="day-case">
          {t('day.title', { day: formatLongDate(now) })}
        </h2>
        <p className="next-name">{title}</p>
        <p>{t('day.body')}</p>
        <LevelMetadataLine levelId={today.levelId} />
      </div>
      <LinkButton href={hrefOf({ screen: 'briefing', ...today })}>{t('day.go')}</LinkButton>
    </Card>
  );
}

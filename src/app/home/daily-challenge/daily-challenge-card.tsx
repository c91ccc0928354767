import { levelIndex } from 'virtual:levels';
import { useTranslation } from 'react-i18next';
import { formatLongDate } from '#i18n';
import { hrefOf } from '../../platform/routes/route.ts';
import { useServices } from '../../platform/services.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { LevelMetadataLine } from '../../shell/level-metadata-line.tsx';
import { useLevelTitleLookup } from '../../shell/level-title.ts';
import { NextCard } from '../../shell/next-card.tsx';
import { formatLocalDate, getDailyChallenge, hasReachedCase } from './daily-challenge.ts';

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
    <NextCard
      heading={t('day.title', { day: formatLongDate(now) })}
      name={title}
      actions={<LinkButton href={hrefOf({ screen: 'briefing', ...today })}>{t('day.go')}</LinkButton>}
    >
      <p>{t('day.body')}</p>
      <LevelMetadataLine levelId={today.levelId} />
    </NextCard>
  );
}

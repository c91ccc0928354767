import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { LinkButton } from './controls/button.tsx';
import { LevelMetadataLine, StepMetadataLine } from './level-metadata-line.tsx';
import { NextCard } from './next-card.tsx';
import { useSuggestion } from './use-suggestion.ts';

/** Shows the game's suggestion. A review can be skipped. `children` are shown beside a step of the route. */
export function SuggestionCard({ children }: { readonly children?: ReactNode }) {
  const { t } = useTranslation('app');
  const { today, onRoute, isLoading } = useSuggestion();
  const { suggestion } = today;
  const isReview = suggestion.kind === 'questions' || suggestion.kind === 'repeat';
  const actions = (
    <>
      <LinkButton kind="primary" href={today.href} onClick={today.onOpen}>
        {today.action}
      </LinkButton>
      {isReview && (
        <LinkButton href={onRoute.href} onClick={onRoute.onOpen}>
          {onRoute.suggestion.kind === 'step' ? t('next.skipReview') : onRoute.action}
        </LinkButton>
      )}
      {suggestion.kind === 'step' && children}
    </>
  );
  return (
    <NextCard heading={t('next.title')} name={today.title} actions={actions} isLoading={isLoading}>
      {isReview && <p>{t(`next.reason.${suggestion.kind}`)}</p>}
      {'step' in suggestion && <StepMetadataLine step={suggestion.step} />}
      {'levelId' in suggestion && <LevelMetadataLine levelId={suggestion.levelId} />}
    </NextCard>
  );
}

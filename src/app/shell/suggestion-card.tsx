import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { LinkButton } from './controls/button.tsx';
import { Card } from './controls/card.tsx';
import { LevelMetadataLine, StepMetadataLine } from './level-metadata-line.tsx';
import { useSuggestion } from './use-suggestion.ts';
import './next-card.css';

/** Shows the game's suggestion. A review can be skipped. `children` are shown beside a step of the route. */
export function SuggestionCard({ children }: { readonly children?: ReactNode }) {
  const { t } = useTranslation('app');
  const { today, onRoute } = useSuggestion();
  const { suggestion } = today;
  const isReview = suggestion.kind === 'questions' || suggestion.kind === 'repeat';
  return (
    <Card as="section" className="next-card" aria-labelledby="next-step">
      <div>
        <h2 className="app-eyebrow" id="next-step">
          {t('next.title')}
        </h2>
        <p className="next-name">{today.title}</p>
        {isReview && <p>{t(`next.reason.${suggestion.kind}`)}</p>}
        {'step' in suggestion && <StepMetadataLine step={suggestion.step} />}
        {'levelId' in suggestion && <LevelMetadataLine levelId={suggestion.levelId} />}
      </div>
      <span className="app-row">
        <LinkButton kind="primary" href={today.href} onClick={today.onOpen}>
          {today.action}
        </LinkButton>
        {isReview && (
          <LinkButton href={onRoute.href} onClick={onRoute.onOpen}>
            {onRoute.suggestion.kind === 'step' ? t('next.skipReview') : onRoute.action}
          </LinkButton>
        )}
        {suggestion.kind === 'step' && children}
      </span>
    </Card>
  );
}

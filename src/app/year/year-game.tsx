import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear } from '#domain';
import type { Game } from '../game/game.ts';
import { useSessionValue } from '../game/use-frame.ts';
import { navigate } from '../platform/routes/use-route.ts';
import { GameLayout } from '../play/room/room-screen.tsx';
import { useHeadingFocus } from '../shell/heading-focus.ts';
import { QuarterPanel } from './quarter-panel.tsx';
import { ResultPage } from './result-page.tsx';
import { ReviewPage } from './review-page.tsx';
import { YearGoal } from './year-goal.tsx';

/** Shows the open review, the rack room or, after the last quarter, the result. */
export function YearGame({ game, challengeId }: { readonly game: Game; readonly challengeId: string }) {
  const { t } = useTranslation('year');
  const isOver = useSessionValue(game.session, ({ goal }) => goal.outcome !== 'running');
  const { quarter, isInReview } = useSessionValue(game.session, getYear);
  /** The quarter whose review the trainee has left in order to work in the rack room. */
  const [leftReview, setLeftReview] = useState(0);
  const page = isOver ? 'result' : isInReview && leftReview !== quarter ? 'review' : 'room';
  useHeadingFocus(page);
  if (page === 'result') return <ResultPage game={game} challengeId={challengeId} />;
  if (page === 'review') return <ReviewPage game={game} onRoom={() => setLeftReview(quarter)} />;
  return (
    <GameLayout
      game={game}
      onRestart={() => navigate({ screen: 'year', levelId: challengeId })}
      restartWarning={t('restartWarning')}
      goal={<YearGoal game={game} onReview={() => setLeftReview(0)} />}
      aside={<QuarterPanel game={game} />}
    />
  );
}

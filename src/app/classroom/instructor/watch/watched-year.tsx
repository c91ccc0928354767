import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear, getYearScores } from '#domain';
import type { Game } from '../../../game/game.ts';
import { useSessionValue, useThrottledWorld } from '../../../game/use-frame.ts';
import { GameLayout } from '../../../play/room/room-screen.tsx';
import { BudgetMeter } from '../../../year/budget-meter.tsx';
import { ResultPage } from '../../../year/result-page.tsx';
import { formatDay } from '../../../year/year-text.ts';

/** Shows a trainee's year to the instructor: the rack room while it runs, and then the result. */
export function WatchedYear(props: {
  readonly game: Game;
  readonly aside: ReactNode;
  readonly back: ReactNode;
}) {
  const { game } = props;
  const isOver = useSessionValue(game.session, ({ goal }) => goal.outcome !== 'running');
  if (isOver) return <ResultPage session={game.session} actions={props.back} />;
  return (
    <GameLayout game={game} onRestart={() => {}} goal={<YearStatus game={game} />} aside={props.aside} />
  );
}

function YearStatus({ game }: { readonly game: Game }) {
  const { t } = useTranslation('class');
  const world = useThrottledWorld(game.session);
  const { quarter, isInReview, isRelaxed } = getYear(world);
  const notes = [isInReview && t('years.inReview'), isRelaxed && t('years.relaxed')];
  return (
    <section className="goal year-goal" aria-label={t('years.group')}>
      <p className="goal-title">
        {t('years.quarter', { quarter })} · {formatDay(world.now)}
      </p>
      <p className="goal-count">{notes.filter(Boolean).join(' · ')}</p>
      <BudgetMeter scores={getYearScores(world)} now={world.now} />
    </section>
  );
}

import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { getYear } from '#domain';
import type { Game } from '../game/game.ts';
import { useSessionValue } from '../game/use-frame.ts';
import { GameLayout } from '../play/room/room-screen.tsx';
import { useHeadingFocus } from '../shell/heading-focus.ts';
import { ConsultantDialog } from './consultant-dialog.tsx';
import { QuarterPanel } from './quarter-panel.tsx';
import { ReviewPage } from './review-page.tsx';
import { YearGoal } from './year-goal.tsx';

interface YearGameProps {
  readonly game: Game;
  readonly onRestart: () => void;
  readonly restartWarning: string | undefined;
  /** The page that follows the last quarter. */
  readonly result: ReactNode;
  /** The link that leads away from a review. */
  readonly exit?: ReactNode;
  /** An additional panel in the rack room's sidebar. */
  readonly aside?: ReactNode;
  /** An additional panel in a review. */
  readonly panel?: ReactNode;
}

/** Shows the open review, the rack room or, after the last quarter, the result. */
export function YearGame({ game, onRestart, restartWarning, result, exit, aside, panel }: YearGameProps) {
  const { t } = useTranslation('year');
  const isOver = useSessionValue(game.session, ({ goal }) => goal.outcome !== 'running');
  const { quarter, isInReview } = useSessionValue(game.session, getYear);
  /** The quarter whose review the trainee has left in order to work in the rack room. */
  const [leftReview, setLeftReview] = useState(0);
  const page = isOver ? 'result' : isInReview && leftReview !== quarter ? 'review' : 'room';
  useHeadingFocus(page);
  if (page === 'result') return result;
  if (page === 'review')
    return <ReviewPage game={game} exit={exit} panel={panel} onRoom={() => setLeftReview(quarter)} />;
  return (
    <GameLayout
      game={game}
      onRestart={onRestart}
      restartWarning={restartWarning}
      goal={<YearGoal game={game} onReview={() => setLeftReview(0)} />}
      extraCall={{ label: t('consultant.title'), Dialog: ConsultantDialog }}
      aside={
        <>
          <QuarterPanel game={game} />
          {aside}
        </>
      }
    />
  );
}

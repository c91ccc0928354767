import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { Game } from '../../game/game.ts';
import { useHistory } from '../../game/history/use-history.ts';
import { getPermissions } from '../../game/modes.ts';
import { getRunActor } from '../../game/run-actor.ts';
import type { Refusal, RunRequest, SaveProblem } from '../../game/run-request.ts';
import { SaveErrorPage } from '../../game/saves/save-error-page.tsx';
import { type RunActions, useRun } from '../../game/use-run.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { CourseMapLink } from '../../shell/course-map-link.tsx';
import { useHeadingFocus } from '../../shell/heading-focus.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';

interface GameScreenProps<Reason extends Refusal, Details> {
  /** Must be memoized, because a new object opens the run again. */
  readonly request: RunRequest<Reason, Details>;
  readonly children: (game: Game, actions: RunActions<Reason>, details: Details) => ReactNode;
  readonly renderRefusal?: (refusal: Reason, actions: RunActions<Reason>) => ReactNode;
  /** The way out while the run is open in another tab. Defaults to the course map. */
  readonly back?: ReactNode;
}

const isSaveProblem = (refusal: Refusal): refusal is SaveProblem => refusal.kind === 'saveProblem';

/** Opens a run in any mode, and shows the game or the reason why it cannot be played. */
export function GameScreen<Reason extends Refusal = never, Details = unknown>(
  props: GameScreenProps<Reason, Details>,
) {
  const { request, children, renderRefusal, back = <CourseMapLink /> } = props;
  const [status, actions] = useRun(getRunActor(useServices()), request);
  useHeadingFocus(status.state === 'playing' ? status.game.id : status.state);
  switch (status.state) {
    case 'loading':
      return <LoadingScreen />;
    case 'playing':
      return (
        <OpenGame key={status.game.id} game={status.game} onDamaged={actions.end}>
          {children(status.game, actions, status.details)}
        </OpenGame>
      );
    case 'inOtherTab':
      return <OtherTabNotice isBlocked={status.isBlocked} onTakeOver={actions.takeOver} back={back} />;
    case 'refused': {
      const { refusal } = status;
      if (!isSaveProblem(refusal)) return renderRefusal?.(refusal, actions);
      // The error page would let an exam candidate export the solution and start over.
      if (!getPermissions(request.mode).restart) throw new Error(`${request.key}: ${refusal.error.detail}`);
      return (
        <SaveErrorPage
          levelId={request.key}
          mode={request.mode}
          problem={refusal}
          onRestart={actions.restart}
        />
      );
    }
  }
}

function OpenGame(props: {
  readonly game: Game;
  readonly onDamaged: (problem: SaveProblem) => void;
  readonly children: ReactNode;
}) {
  useHistory(props.game, props.onDamaged);
  return props.children;
}

function OtherTabNotice(props: {
  readonly isBlocked: boolean;
  readonly onTakeOver: () => void;
  readonly back: ReactNode;
}) {
  const { t } = useTranslation('app');
  return (
    <NoticePage
      tone="warning"
      title={t('otherTab.title')}
      actions={
        <>
          <ActionButton kind="primary" onPress={props.onTakeOver}>
            {t('otherTab.take')}
          </ActionButton>
          {props.back}
        </>
      }
    >
      <p role="status">{t(props.isBlocked ? 'otherTab.blocked' : 'otherTab.body')}</p>
    </NoticePage>
  );
}

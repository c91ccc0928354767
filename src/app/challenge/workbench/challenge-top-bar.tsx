import { useTranslation } from 'react-i18next';
import { getBill } from '#session';
import type { Game } from '../../game/game.ts';
import { useCompiledLevelTitle } from '../../game/level-text.ts';
import { useSessionValue } from '../../game/use-frame.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { GameMenu } from '../../play/room/game-menu.tsx';
import { HelpMenu } from '../../play/room/help/help-menu.tsx';
import { UndoButton } from '../../play/room/undo.tsx';
import { ActionButton, LinkButton } from '../../shell/controls/button.tsx';
import { formatDollars, formatDowntime, formatMinutes } from '../../shell/design-scores-text.ts';
import { type StatusTone, ToneIcon } from '../../shell/tone.tsx';
import type { Attempts } from './use-attempts.ts';
import type { Workbench } from './workbench.ts';

export type ChallengeDialog = 'none' | 'help' | 'briefing' | 'restart' | 'hints' | 'submit';

/** Shows the two scores against the brief, and the actions that apply to the whole design. */
export function ChallengeTopBar(props: {
  readonly game: Game;
  readonly bench: Workbench;
  readonly attempts: Attempts;
  readonly onTest: () => void;
  readonly onDialog: (dialog: ChallengeDialog) => void;
}) {
  const { t } = useTranslation(['challenge', 'room']);
  const { game, bench, onDialog } = props;
  const { title, lang } = useCompiledLevelTitle(game.session.level);
  const isRunning = useSessionValue(game.session, ({ goal }) => goal.outcome === 'running');
  const cost = getBill(game.session.level, bench.design).total;
  return (
    <header className="challenge-top" aria-label={t('room:play.topBar')} tabIndex={-1}>
      <p className="challenge-title" lang={lang} title={title}>
        {title}
      </p>
      <div className="challenge-scores">
        <Score
          label={t('top.cost')}
          value={formatDollars(cost)}
          tone={cost > bench.rules.budget ? 'alarm' : 'good'}
          note={t('top.budget', { budget: formatDollars(bench.rules.budget) })}
        />
        <Downtime attempts={props.attempts} target={bench.rules.targetMinutes} />
      </div>
      <div className="challenge-actions">
        {isRunning ? (
          <>
            <ActionButton kind="primary" aria-keyshortcuts="Control+Enter" onPress={props.onTest}>
              {t('top.test')}
              <span className="challenge-key" aria-hidden="true">
                {t('room:help.challenge.keys.test')}
              </span>
            </ActionButton>
            {game.can.controls && (
              <ActionButton onPress={() => onDialog('submit')}>{t('submit.title')}</ActionButton>
            )}
          </>
        ) : (
          game.can.controls && (
            <LinkButton kind="primary" href={hrefOf(game.exit)}>
              {t(game.can.debrief ? 'room:play.toDebrief' : 'top.toTasks')}
            </LinkButton>
          )
        )}
      </div>
      <div className="challenge-menu">
        {game.can.controls && <UndoButton game={game} />}
        <HelpMenu
          game={game}
          onHint={() => onDialog('hints')}
          onBriefing={() => onDialog('briefing')}
          onShortcuts={() => onDialog('help')}
        />
        <GameMenu game={game} onRestart={() => onDialog('restart')} />
      </div>
    </header>
  );
}

function Downtime({ attempts, target }: { readonly attempts: Attempts; readonly target: number }) {
  const { t } = useTranslation('challenge');
  const { test, isOutdated } = attempts;
  const minutes = test?.scores?.downtimeMinutes;
  const pending = t(test?.status === 'running' ? 'top.testing' : 'top.untested');
  const isMet = typeof minutes === 'number' && minutes <= target;
  const isStale = isOutdated && minutes !== undefined;
  return (
    <Score
      label={t('top.downtime')}
      value={minutes === undefined ? pending : formatDowntime(minutes)}
      tone={minutes === undefined || isStale ? 'neutral' : isMet ? 'good' : 'alarm'}
      note={t(isStale ? 'top.targetOutdated' : 'top.target', { target: formatMinutes(target) })}
    />
  );
}

function Score(props: {
  readonly label: string;
  readonly value: string;
  readonly tone: StatusTone;
  readonly note: string;
}) {
  return (
    <dl className="challenge-score">
      <dt>{props.label}</dt>
      <dd>
        <strong data-tone={props.tone}>
          <ToneIcon tone={props.tone} />
          {props.value}
        </strong>{' '}
        <span>{props.note}</span>
      </dd>
    </dl>
  );
}

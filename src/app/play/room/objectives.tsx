import { Suspense, useCallback, useEffect, useRef, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import type { LevelText } from '#levels';
import { getLevelActivity, type ObjectiveView } from '#session';
import { lazyView } from '#ui';
import type { Game } from '../../game/game.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { Card } from '../../shell/controls/card.tsx';
import { GlossaryScope, GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { useCoachToggle } from './coach-switch.tsx';
import { ColleagueTask } from './objectives/colleague-task.tsx';
import { HandoverList } from './objectives/handover-list.tsx';
import { MissingParts } from './objectives/missing-parts.tsx';
import { ObjectiveChecklist } from './objectives/objective-checklist.tsx';
import './objectives.css';

const stageNames = ['nudge', 'way', 'steps'] as const;
const STEPS_STAGE = stageNames.indexOf('steps') + 1;
const stateSymbols = { met: '✓', open: '○', later: '·', undone: '!' } as const;

const getDisplayState = ({ state, isUndone }: ObjectiveView) => (isUndone ? 'undone' : state);

/** Lists the level's objectives, with the hints that the trainee has asked for. */
export function ObjectivesPanel({ game }: { readonly game: Game }) {
  const { t, i18n } = useTranslation('room');
  const { director, session } = game;
  const world = useThrottledWorld(session);
  useHints(game);
  const views = director.objectives();
  const text = getLocalizedLevelText(session.level, i18n.language, world);
  return (
    <section className="side-part" aria-labelledby="objectives-title">
      <h2 className="app-eyebrow" id="objectives-title">
        {t('objectives.title')}
      </h2>
      <Card as="ol" className="objectives">
        {views.map((view) => (
          <li key={view.id} data-state={getDisplayState(view)}>
            <p className="objective-line">
              <span aria-hidden="true" className="objective-sign">
                {stateSymbols[getDisplayState(view)]}
              </span>
              <span>
                <span lang={text?.lang}>{text?.objectives[view.id]?.title ?? view.id}</span>
                <span className={view.isUndone ? undefined : 'u-hidden'}>
                  {' '}
                  ({t(`objectives.${getDisplayState(view)}`)})
                </span>
              </span>
            </p>
            {/* While an earlier objective needs work, a later one must not suggest letting the simulation run. */}
            {view.state === 'open' && (view.id === director.current()?.id || !view.progress.isAwaited) && (
              <ObjectiveChecklist view={view} names={text?.objectives[view.id]?.steps} />
            )}
            <ColleagueTask view={view} text={text} />
            <MissingParts game={game} view={view} />
            {(view.state === 'open' || view.isUndone) && game.can.hints && (
              <ObjectiveHelp game={game} view={view} text={text} />
            )}
          </li>
        ))}
      </Card>
      <HandoverList game={game} />
    </section>
  );
}

const CheckedHelp = lazyView(async () => (await import('./help/checked-help.tsx')).CheckedHelp);

/** Shows the revealed hints. Once the trainee has asked for help, a lab's steps are checked against the run. */
function ObjectiveHelp(props: {
  readonly game: Game;
  readonly view: ObjectiveView;
  readonly text: ReturnType<typeof getLocalizedLevelText>;
}) {
  const { game, view, text } = props;
  const { hints = [], title = view.id } = text?.objectives[view.id] ?? {};
  const isCoached = useCoachToggle(game)?.isOn === true;
  const isChecked =
    getLevelActivity(game.session.level).coach === 'steps' &&
    view.id === game.director.current()?.id &&
    (isCoached || view.hintsShown > 0 || view.isMissingRevealed);
  const renderHints = (isBlocked: boolean) => (
    // The step-by-step hint would prescribe the command that is rejected.
    <Hints
      count={Math.min(view.hintsShown, isBlocked ? STEPS_STAGE - 1 : Infinity)}
      hints={hints}
      title={title}
      lang={text?.lang}
    />
  );
  if (!isChecked) return renderHints(false);
  return (
    <Suspense fallback={renderHints(false)}>
      <CheckedHelp game={game}>{renderHints}</CheckedHelp>
    </Suspense>
  );
}

function Hints(props: {
  readonly count: number;
  readonly hints: LevelText['objectives'][string]['hints'];
  readonly title: string;
  readonly lang: string | undefined;
}) {
  const { t } = useTranslation('room');
  const { count: shownCount, hints } = props;
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    list.current?.children[shownCount - 1]?.scrollIntoView({ block: 'nearest' });
  }, [shownCount]);
  return (
    <div aria-live="polite" className="hints">
      {shownCount > 0 && (
        <ol
          ref={list}
          className="hint-list"
          aria-label={t('objectives.hintsFor', { objective: props.title })}
        >
          <GlossaryScope texts={hints.flat()}>
            {hints.slice(0, shownCount).map((hint, index) => (
              <Hint
                key={String(hint)}
                lang={props.lang}
                stage={index + 1}
                stageCount={hints.length}
                text={hint}
              />
            ))}
          </GlossaryScope>
        </ol>
      )}
    </div>
  );
}

function Hint(props: {
  readonly lang: string | undefined;
  readonly stage: number;
  readonly stageCount: number;
  readonly text: string | readonly string[];
}) {
  const { t } = useTranslation('room');
  const { stage, stageCount, text } = props;
  return (
    <li className="hint">
      <strong>
        {t('objectives.hintStage', { stage, all: stageCount })}:{' '}
        {t(`objectives.stage.${stageNames[stage - 1] ?? 'steps'}`)}
      </strong>
      {typeof text === 'string' ? (
        <span lang={props.lang}>
          <GlossaryText text={text} />
        </span>
      ) : (
        <ol className="hint-steps" lang={props.lang}>
          {text.map((step, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: two causes can have the same fix
            <li key={index}>
              <GlossaryText text={step} />
            </li>
          ))}
        </ol>
      )}
    </li>
  );
}

/** Rerenders the component when a hint is revealed. */
function useHints(game: Game): void {
  const subscribe = useCallback((listener: () => void) => game.director.subscribe(listener), [game]);
  useSyncExternalStore(subscribe, () => JSON.stringify(game.director.shown()));
}

import { useCallback, useEffect, useRef, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import type { LevelText } from '#levels';
import type { ObjectiveView } from '#session';
import type { Game } from '../../game/game.ts';
import { getLocalizedLevelText } from '../../game/level-text.ts';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { GlossaryScope, GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { GuideButton } from './coach-switch.tsx';
import { NextHint } from './next-hint.tsx';
import { ColleagueTask } from './objectives/colleague-task.tsx';
import { HandoverList } from './objectives/handover-list.tsx';
import { MissingParts } from './objectives/missing-parts.tsx';
import { ObjectiveChecklist } from './objectives/objective-checklist.tsx';
import './objectives.css';

const stageNames = ['nudge', 'way', 'steps'] as const;
const stateSymbols = { met: '✓', open: '○', later: '·', undone: '!' } as const;

const getDisplayState = ({ state, isUndone }: ObjectiveView) => (isUndone ? 'undone' : state);

/** Lists the level's objectives, with hints in three levels of detail. */
export function ObjectivesPanel({
  game,
  onBriefing,
}: {
  readonly game: Game;
  readonly onBriefing: () => void;
}) {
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
            <ColleagueTask game={game} view={view} text={text} />
            <MissingParts game={game} view={view} title={text?.objectives[view.id]?.title ?? view.id} />
            {(view.state === 'open' || view.isUndone) && game.can.hints && (
              <Hints
                view={view}
                hints={text?.objectives[view.id]?.hints ?? []}
                title={text?.objectives[view.id]?.title ?? view.id}
                lang={text?.lang}
                game={game}
              />
            )}
          </li>
        ))}
      </Card>
      <HandoverList game={game} />
      {world.goal.incident !== undefined && (
        <ActionButton size="small" onPress={onBriefing}>
          {t('objectives.readBriefing')}
        </ActionButton>
      )}
    </section>
  );
}

function Hints(props: {
  readonly view: ObjectiveView;
  readonly hints: LevelText['objectives'][string]['hints'];
  readonly title: string;
  readonly lang: string | undefined;
  readonly game: Game;
}) {
  const { t } = useTranslation('room');
  const { view, hints } = props;
  const isFirst = view.hintsShown === 0;
  const list = useRef<HTMLOListElement>(null);
  const shownCount = view.hintsShown;
  const before = useRef(shownCount);
  useEffect(() => {
    // Scroll to a newly revealed hint, but not to hints restored from a save.
    if (shownCount > before.current)
      list.current?.children[shownCount - 1]?.scrollIntoView({ block: 'nearest' });
    before.current = shownCount;
  }, [shownCount]);
  return (
    <div className="hints">
      <div aria-live="polite" className="hints-read">
        {!isFirst && (
          <ol
            ref={list}
            className="hint-list"
            aria-label={t('objectives.hintsFor', { objective: props.title })}
          >
            <GlossaryScope texts={hints.flat()}>
              {hints.map((hint, index) => (
                <Hint
                  key={String(hint)}
                  lang={props.lang}
                  stage={index + 1}
                  stageCount={hints.length}
                  text={index < shownCount ? hint : null}
                />
              ))}
            </GlossaryScope>
          </ol>
        )}
      </div>
      {view.hints > 0 && <NextHint game={props.game} view={view} title={props.title} />}
      {view.id === props.game.director.current()?.id && <GuideButton game={props.game} />}
    </div>
  );
}

/** Shows one hint, or a placeholder if it has not been revealed. */
function Hint(props: {
  readonly lang: string | undefined;
  readonly stage: number;
  readonly stageCount: number;
  readonly text: string | readonly string[] | null;
}) {
  const { t } = useTranslation('room');
  const { stage, stageCount, text } = props;
  return (
    <li className="hint" data-shown={text !== null}>
      <strong>
        {t('objectives.hintStage', { stage, all: stageCount })}:{' '}
        {t(`objectives.stage.${stageNames[stage - 1] ?? 'steps'}`)}
      </strong>
      {text === null || typeof text === 'string' ? (
        <span lang={text === null ? undefined : props.lang}>
          {text === null ? t('objectives.hintNotShown') : <GlossaryText text={text} />}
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

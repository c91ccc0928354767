import { useCallback, useEffect, useSyncExternalStore } from 'react';
import { useTranslation } from 'react-i18next';
import { describeConstraint } from '#content';
import { translate } from '#i18n';
import type { ObjectiveView } from '#session';
import type { Game } from '../../game/game.ts';
import { findFocus, getHintRequests, isActionable, revealHints } from '../../game/help/hint-requests.ts';
import { getLocalizedLevelText, splitBriefing } from '../../game/level-text.ts';
import { hidesSteps, listShownObjectives } from '../../game/own-run.ts';
import { useThrottledWorld } from '../../game/use-frame.ts';
import { useStore } from '../../platform/store/external-store.ts';
import { CodeText } from '../../shell/code-text.tsx';
import { ActionButton } from '../../shell/controls/button.tsx';
import { Card } from '../../shell/controls/card.tsx';
import { TimeLimit } from '../briefing/time-limit.tsx';
import { LazyHints } from './help/lazy-hints.tsx';
import { ColleagueTask } from './objectives/colleague-task.tsx';
import { HandoverList } from './objectives/handover-list.tsx';
import { MissingParts } from './objectives/missing-parts.tsx';
import { ObjectiveChecklist } from './objectives/objective-checklist.tsx';
import './objectives.css';

const stateSymbols = { met: '✓', open: '○', later: '·', undone: '!' } as const;

const getDisplayState = ({ state, isUndone }: ObjectiveView) => (isUndone ? 'undone' : state);

/** Lists the level's objectives, with the hints that the trainee has asked for. */
export function ObjectivesPanel({ game }: { readonly game: Game }) {
  const { t, i18n } = useTranslation(['room', 'incident']);
  const { session } = game;
  const world = useThrottledWorld(session);
  useHints(game);
  const isRunning = world.goal.outcome === 'running';
  const [views, isHidden] = [listShownObjectives(game), hidesSteps(game)];
  const store = getHintRequests(game).focus;
  const [asked, focus] = [useStore(store), findFocus(game)];
  // If a met objective is undone later, its hints stay closed until the trainee asks again.
  useEffect(() => {
    if (asked !== null && asked !== focus) store.set(null);
  }, [store, asked, focus]);
  const text = getLocalizedLevelText(session.level, i18n.language, world);
  return (
    <section className="side-part" aria-labelledby="objectives-title">
      <h2 className="app-eyebrow" id="objectives-title">
        {t(isHidden ? 'incident:own.request' : 'objectives.title')}
      </h2>
      {isHidden && (
        <Card className="objectives-request" lang={text?.lang}>
          {splitBriefing(text).request.map((paragraph) => (
            <p key={paragraph}>
              <CodeText text={paragraph} />
            </p>
          ))}
          {session.level.setup.constraints
            ?.map((one) => describeConstraint(one, translate))
            .map((rule) => (
              <p key={rule} lang={i18n.language}>
                {rule}
              </p>
            ))}
          {world.goal.incident && <p lang={i18n.language}>{t('incident:own.caseHint')}</p>}
          <TimeLimit level={session.level} />
        </Card>
      )}
      <Card as="ol" className="objectives" hidden={views.length === 0}>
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
            {view.state === 'open' && isActionable(game, view) && (
              <ObjectiveChecklist view={view} names={text?.objectives[view.id]?.steps} />
            )}
            <ColleagueTask view={view} text={text} />
            <MissingParts game={game} view={view} />
            {(view.state === 'open' || view.isUndone) && game.can.hints && !isHidden && (
              <>
                <LazyHints
                  game={game}
                  view={view}
                  text={text}
                  count={view.id === focus ? view.hintsShown : 0}
                  total={view.hints}
                />
                {isRunning && view.id !== focus && view.hints > 0 && isActionable(game, view) && (
                  <ActionButton
                    size="small"
                    kind="quiet"
                    aria-label={t('objectives.whyOpenFor', {
                      objective: text?.objectives[view.id]?.title ?? view.id,
                    })}
                    onPress={() => revealHints(game, view, Math.max(1, view.hintsShown))}
                  >
                    {t('objectives.whyOpen')}
                  </ActionButton>
                )}
              </>
            )}
          </li>
        ))}
      </Card>
      <HandoverList game={game} />
    </section>
  );
}

/** Rerenders the component when a hint is revealed. */
function useHints(game: Game): void {
  const subscribe = useCallback((listener: () => void) => game.director.subscribe(listener), [game]);
  useSyncExternalStore(subscribe, () => JSON.stringify(game.director.shown()));
}

import { Suspense, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { isShift, isWrappingUp } from '#domain/selectors';
import { translate } from '#i18n';
import type { LevelText } from '#levels';
import { isQuietShift, isWorkUnfinished, needsOnlyTime, type ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import { getLocalizedLevelText } from '../../../game/level-text.ts';
import { describeMissingParts } from '../../../game/missing-parts.ts';
import { hidesSteps, listShownObjectives } from '../../../game/own-run.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { announce } from '../../../shell/announcements.ts';
import { ClosingWarning } from '../incident/closing-warning.tsx';
import { WrapUpBar } from '../incident/wrap-up-bar.tsx';
import { LazyShiftStatus } from '../shift/lazy-shift-views.ts';
import { formatMissingItems, formatProgress } from './progress-text.ts';
import './goal.css';

/** An always-visible bar that shows the current objective and its next step. */
export function CurrentObjectiveBar({ game }: { readonly game: Game }) {
  const { t, i18n } = useTranslation(['room', 'incident']);
  const { director, session } = game;
  const world = useThrottledWorld(session);
  const text = getLocalizedLevelText(session.level, i18n.language, world);
  const isHidden = hidesSteps(game);
  useAnnounceCompletions(listShownObjectives(game), text);
  const view = director.current();
  return (
    <section className="goal" aria-label={t('progress.now')}>
      {isWrappingUp(world) ? (
        <WrapUpBar game={game} world={world} />
      ) : view === null ? (
        <AllObjectivesMet game={game} world={world} />
      ) : isHidden ? (
        <HiddenObjectives
          text={text}
          views={director.objectives()}
          isWaiting={needsOnlyTime(world) || isQuietShift(session, world)}
        />
      ) : (
        <CurrentObjective
          view={view}
          missing={describeMissingParts(game, view)[0]}
          isQuiet={isQuietShift(session, world)}
          text={text?.objectives[view.id]}
          lang={text?.lang}
        />
      )}
      <Suspense>{isShift(world.goal) && <LazyShiftStatus game={game} world={world} />}</Suspense>
    </section>
  );
}

/** Shows how far a trainee on their own has come, without naming what is left. */
function HiddenObjectives(props: {
  readonly text: LevelText | null;
  readonly views: readonly ObjectiveView[];
  readonly isWaiting: boolean;
}) {
  const { t } = useTranslation(['room', 'incident']);
  const met = props.views.filter(({ state }) => state === 'met');
  const [done, wanted] = [met.length, props.views.length];
  const latest = met.toSorted((a, b) => (a.metAtMs ?? 0) - (b.metAtMs ?? 0)).at(-1);
  const step = latest && (props.text?.objectives[latest.id]?.title ?? latest.id);
  const status = step === undefined ? t('incident:own.next') : t('progress.stepDone', { step });
  return (
    <>
      <p className="goal-title">{t('incident:own.title')}</p>
      {wanted > 1 && <p className="goal-count">{t('progress.count', { done, wanted })}</p>}
      <p className="goal-next">{props.isWaiting ? t('progress.awaited') : status}</p>
      <div className="goal-bar" aria-hidden="true">
        <div style={{ inlineSize: `${(100 * done) / wanted}%` }} />
      </div>
    </>
  );
}

function CurrentObjective(props: {
  readonly view: ObjectiveView;
  /** The first thing that the objective lacks, if the trainee may see it. */
  readonly missing: string | undefined;
  readonly isQuiet: boolean;
  readonly text: LevelText['objectives'][string] | undefined;
  readonly lang: string | undefined;
}) {
  const { t } = useTranslation('room');
  const { view, text } = props;
  const { steps, progress } = view;
  const next = steps.find(({ isDone }) => !isDone);
  const hasSteps = steps.length > 0;
  const wanted = hasSteps ? steps.length : progress.wanted;
  const counted = hasSteps ? steps.filter(({ isDone }) => isDone).length : progress.done;
  // A step that was done with a wrong value is not complete.
  const done = counted === wanted && view.missing.length > 0 ? wanted - 1 : counted;
  const { state = 'offered', stepsDone = 0, steps: stepCount = 0 } = view.colleague ?? {};
  const status = state === 'offered' ? '' : t(`colleague.${state}`, { done: stepsDone, wanted: stepCount });
  const detail =
    next === undefined
      ? status || formatMissingItems(view.need, progress, translate) || (props.missing ?? '')
      : formatProgress(next.need, next.progress, translate);
  return (
    <>
      <p className="goal-title" lang={props.lang}>
        {text?.title ?? view.id}
      </p>
      {wanted > 1 && <p className="goal-count">{t('progress.count', { done, wanted })}</p>}
      <p className="goal-next">
        {next !== undefined && (
          <>
            <span className="u-hidden">{t('progress.next')}: </span>
            <strong lang={props.lang}>{text?.steps?.[next.id] ?? next.id}</strong>
            {detail !== '' && ' · '}
          </>
        )}
        {props.isQuiet ? t('progress.quiet') : detail}
      </p>
      <div className="goal-bar" aria-hidden="true">
        <div style={{ inlineSize: `${(100 * done) / wanted}%` }} />
      </div>
    </>
  );
}

/** Announces newly completed objectives and steps to screen readers. Skips those completed before mount. */
function useAnnounceCompletions(views: readonly ObjectiveView[], text: LevelText | null): void {
  const { t } = useTranslation('room');
  const known = useRef<ReadonlySet<string> | null>(null);
  useEffect(() => {
    const completed = new Map<string, string>();
    for (const { id, state, steps } of views) {
      const labels = text?.objectives[id];
      if (state === 'met') completed.set(id, labels?.title ?? id);
      for (const step of steps)
        if (state === 'met' || (state === 'open' && step.isDone))
          completed.set(`${id}/${step.id}`, state === 'met' ? '' : (labels?.steps?.[step.id] ?? step.id));
    }
    const before = known.current;
    known.current = new Set(completed.keys());
    if (before === null) return;
    for (const [key, step] of completed)
      if (!before.has(key) && step !== '') announce(t('progress.stepDone', { step }));
  }, [views, text, t]);
}

/** Shown while closing waits for a recovery, and after the run has ended. */
function AllObjectivesMet({ game, world }: { readonly game: Game; readonly world: World }) {
  const { t } = useTranslation(['room', 'incident']);
  if (world.goal.outcome !== 'running' || !isWorkUnfinished(game.session))
    return <p className="goal-title">{t('progress.allMet')}</p>;
  return (
    <div className="wrap-up">
      <p className="goal-title">{t('incident:wrapUp.unfinished')}</p>
      <ClosingWarning game={game} world={world} />
    </div>
  );
}

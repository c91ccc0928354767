import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { LevelText } from '#levels';
import { canPlanHelp, getClues, hidesCauses, type ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import { getToolStore } from '../../../game/help/tools.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { GlossaryScope, GlossaryText } from '../../../shell/glossary/glossary-text.tsx';
import { useNextStep } from '../../coach/use-next-step.ts';
import {
  describeApproach,
  describeClue,
  describeDetour,
  describeIdleApproach,
  describeIdleClue,
} from './hint-text.ts';
import { NextAction } from './next-action.tsx';
import { RetreatOffer } from './retreat-offer.tsx';

const stageNames = ['nudge', 'way', 'steps'] as const;

export interface HintsProps {
  readonly game: Game;
  /** Null while no objective is open. */
  readonly view: ObjectiveView | null;
  readonly text: LevelText | null;
  /** The number of hints to show, out of `total`. */
  readonly count: number;
  readonly total: number;
}

/** Shows the hints for what is still open (H5): a symptom, a place, and one action. */
export function Hints({ game, view, text, count, total }: HintsProps) {
  const { t } = useTranslation(['hints', 'room']);
  const { session } = game;
  const world = useThrottledWorld(session);
  const canPlan = canPlanHelp(session);
  const needsStep = canPlan && (count >= stageNames.length || !hidesCauses(session));
  const step = useNextStep(game, needsStep);
  const tools = useStore(getToolStore(game));
  const { hints = [], title = view?.id } = (view && text?.objectives[view.id]) ?? {};
  if (world.goal.outcome !== 'running') return null;
  const isRetreat = step?.kind === 'undo' || step?.kind === 'restart';
  // In a lab, there is no point in a clue to work that cannot be finished.
  if (isRetreat && !hidesCauses(session))
    return (
      <p className="hint hint-blocked">
        <RetreatOffer game={game} retreat={step} />
      </p>
    );
  const clues = getClues(session, view, step);
  const renderStage = (index: number): ReactNode => {
    const authored = <AuthoredHint hint={hints[index]} lang={text?.lang} />;
    // Without a solution, Help cannot tell whether the level's own hints still apply.
    if (!canPlan && view !== null) return authored;
    if (index === 2) return <NextAction game={game} view={view} text={text} step={step} />;
    if (clues === null) return <span className="hint-looking">{t('looking')}</span>;
    const isAuthored = clues.isAuthoredTrue && hints[index] !== undefined;
    const known = hidesCauses(session) ? null : step;
    if (index === 1)
      return isAuthored ? (
        authored
      ) : (
        <>
          <Sentence text={describeDetour(game, view, known, text)} />
          <Sentence
            text={
              (known?.kind !== 'wait' && describeApproach(world, clues, tools)) ||
              describeIdleApproach(game, known)
            }
          />
        </>
      );
    const symptoms = describeClue(world, clues);
    return (
      <>
        <Sentence text={symptoms !== '' || isAuthored ? symptoms : describeIdleClue(view, known)} />
        {isAuthored && authored}
      </>
    );
  };
  return (
    <ol
      className="hint-list"
      aria-label={title ? t('room:objectives.hintsFor', { objective: title }) : t('title')}
    >
      <GlossaryScope texts={hints.flat()}>
        {stageNames.slice(0, count).map((name, index) => (
          <li key={name} className="hint" ref={index === count - 1 ? keepInView : undefined}>
            <strong>
              {t('room:objectives.hintStage', { stage: index + 1, all: total })}:{' '}
              {t(`room:objectives.stage.${name}`)}
            </strong>
            {renderStage(index)}
          </li>
        ))}
      </GlossaryScope>
    </ol>
  );
}

/** Scrolls to the latest hint when it appears, and whenever its content changes its size. */
function keepInView(hint: HTMLLIElement): () => void {
  const observer = new ResizeObserver(() => hint.scrollIntoView({ block: 'nearest' }));
  observer.observe(hint);
  return () => observer.disconnect();
}

const Sentence = ({ text }: { readonly text: string }) =>
  text !== '' && (
    <span>
      <GlossaryText text={text} />
    </span>
  );

function AuthoredHint(props: {
  readonly hint: string | readonly string[] | undefined;
  readonly lang: string | undefined;
}) {
  const { hint = [], lang } = props;
  if (typeof hint === 'string')
    return (
      <span lang={lang}>
        <GlossaryText text={hint} />
      </span>
    );
  return (
    <ol className="hint-steps" lang={lang}>
      {hint.map((step, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: two causes can have the same fix
        <li key={index}>
          <GlossaryText text={step} />
        </li>
      ))}
    </ol>
  );
}

import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { LevelText } from '#levels';
import { canPlanHelp, getClues, hidesCauses, type ObjectiveView } from '#session';
import type { Game } from '../../../game/game.ts';
import { getToolStore } from '../../../game/help/tools.ts';
import { useThrottledWorld } from '../../../game/use-frame.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { GlossaryScope, GlossaryText } from '../../../shell/glossary/glossary-text.tsx';
import { useNextStep } from '../../coach/use-next-step.ts';
import { describeWait } from '../../coach/wait-text.ts';
import { describeApproach, describeClue } from './hint-text.ts';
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
  const list = useRef<HTMLOListElement>(null);
  useEffect(() => {
    list.current?.children[count - 1]?.scrollIntoView({ block: 'nearest' });
  }, [count]);
  if (step?.kind === 'undo' || step?.kind === 'restart')
    return (
      <p className="hint hint-blocked">
        <RetreatOffer game={game} retreat={step} />
      </p>
    );
  const clues = getClues(session, view, step);
  const authored = (index: number) => <AuthoredHint hint={hints[index]} lang={text?.lang} />;
  const looking = <span className="hint-looking">{t('looking')}</span>;
  const renderStage = (index: number): ReactNode => {
    if (index === 2 && step?.kind === 'none') return t(clues?.symptoms.length ? 'noRepair' : 'quiet');
    if (index === 2 && canPlan)
      return step === null ? looking : <NextAction {...{ game, view, text, step }} />;
    // Without a solution, Help cannot tell whether the level's own hints still apply.
    if (!canPlan && view !== null) return authored(index);
    if (clues === null) return looking;
    const isAuthored = clues.isAuthoredTrue && hints[index] !== undefined;
    const waiting = step?.kind === 'wait' && !hidesCauses(session) ? describeWait(world) : null;
    if (index === 1)
      return isAuthored ? (
        authored(1)
      ) : (
        <Sentences list={[describeApproach(world, clues, tools) ?? waiting?.why ?? t('look.nothing')]} />
      );
    const sentences = describeClue(world, clues);
    return (
      <>
        <Sentences
          list={
            sentences.length > 0 || isAuthored
              ? sentences
              : [t(step?.kind === 'act' && step.purpose.kind !== 'close' ? 'unmet' : 'quiet')]
          }
        />
        {isAuthored && authored(0)}
      </>
    );
  };
  return (
    <ol
      ref={list}
      className="hint-list"
      aria-label={title ? t('room:objectives.hintsFor', { objective: title }) : t('title')}
    >
      <GlossaryScope texts={hints.flat()}>
        {stageNames.slice(0, count).map((name, index) => (
          <li key={name} className="hint">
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

const Sentences = ({ list }: { readonly list: readonly string[] }) =>
  list.length > 0 && (
    <span>
      <GlossaryText text={list.join(' ')} />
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

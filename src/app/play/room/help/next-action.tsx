import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { countAllAffectedUsers } from '#domain/selectors';
import { serializeCanonical } from '#kernel';
import { getCauseText, type LevelText } from '#levels';
import {
  findAnswerHints,
  getClues,
  hasSeenAnswerHint,
  type NextStep,
  type ObjectiveView,
  revealsRootCause,
} from '#session';
import type { Game } from '../../../game/game.ts';
import { getHintRequests } from '../../../game/help/hint-requests.ts';
import { getToolStore } from '../../../game/help/tools.ts';
import { useStore } from '../../../platform/store/external-store.ts';
import { CodeText } from '../../../shell/code-text.tsx';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { GlossaryText } from '../../../shell/glossary/glossary-text.tsx';
import { describeAction, describeTask } from '../../coach/directions.ts';
import { needsHiddenPanel } from '../../coach/find-place.ts';
import { describeWait, findSkipOffer } from '../../coach/wait-text.ts';
import { describeDetour } from './hint-text.ts';
import { RetreatOffer } from './retreat-offer.tsx';
import { useAnswerPrompt } from './use-answer-prompt.tsx';

interface NextActionProps {
  readonly game: Game;
  readonly view: ObjectiveView | null;
  readonly text: LevelText | null;
  /** Null while Help is looking. */
  readonly step: NextStep | null;
}

type ActionStep = Extract<NextStep, { readonly kind: 'act' }>;

/** The steps of one repair, or for one cause, belong together. Each other step is work of its own. */
function getSubject({ command, purpose }: ActionStep): string {
  if (purpose.kind === 'solution') return purpose.cause ?? serializeCanonical(command);
  return serializeCanonical(purpose);
}

/** Lists what the answer hint of a case says about its root causes, including those that need only patience. */
function listAnswers(world: World, text: LevelText, omitsFixed: boolean): readonly string[] {
  const roots = world.goal.incident?.causes.filter(
    ({ role, occurredAt }) => role === 'root' && occurredAt !== null,
  );
  // Each of several causes is named with the action that fixes it.
  const named = roots?.filter(({ fixed }) => roots.length === 1 || fixed.length === 0) ?? [];
  return named.flatMap(({ id, fixed, fixedAt }) => {
    if (omitsFixed && fixedAt !== null) return [];
    const { summary, fix } = getCauseText(text, id);
    const isRecovering = fixed.length === 0 && countAllAffectedUsers(world) > 0;
    return summary === null ? fix : [summary, ...(isRecovering ? fix : [])];
  });
}

/** The third hint: the next step and, if it is the answer hint of a case, the root causes. */
export function NextAction(props: NextActionProps) {
  const { t } = useTranslation('hints');
  const { game, view, text, step } = props;
  const { session } = game;
  const isAnswer = view !== null && view.id in findAnswerHints(session.level);
  // If the first two hints are about the trainee's own change, a cause that is fixed is another subject (H7).
  const isOwnChange = isAnswer && Boolean(getClues(session, view, step)?.command);
  const answers = text && isAnswer ? listAnswers(session.frame().world, text, isOwnChange) : [];
  const render = () => {
    if (step === null) return <span className="hint-looking">{t('looking')}</span>;
    if (step.kind === 'act') return <Action {...props} step={step} answers={answers} />;
    if (step.kind === 'wait') return <Wait game={game} until={step.until} />;
    if (step.kind !== 'none') return <RetreatOffer game={game} retreat={step} />;
    return t(getClues(session, view, step)?.symptoms.length ? 'noRepair' : 'quiet');
  };
  return (
    <>
      {answers.length > 0 && <LevelSentence text={answers.join(' ')} lang={text?.lang} />}
      {render()}
    </>
  );
}

const LevelSentence = ({ text, lang }: { readonly text: string; readonly lang: string | undefined }) => (
  <span lang={lang}>
    <GlossaryText text={text} />
  </span>
);

/** Shows an action with its cause, if the trainee has asked for it. `answers` have been shown already. */
function Action(props: NextActionProps & { readonly step: ActionStep; readonly answers: readonly string[] }) {
  const { t } = useTranslation('hints');
  const { game, view, text, step } = props;
  const { session, director } = game;
  const store = getHintRequests(game).subject;
  const [asked, subject] = [useStore(store), getSubject(step)];
  useEffect(() => {
    if (asked === null) store.set(subject);
  }, [store, asked, subject]);
  if (revealsRootCause(session, step) && !hasSeenAnswerHint(session.level, director.shown()))
    return <WithheldAnswer game={game} />;
  if (asked !== null && asked !== subject && step.purpose.kind !== 'close')
    return (
      <ActionButton size="small" onPress={() => store.set(subject)}>
        {t('nextAction')}
      </ActionButton>
    );
  const { cause } = step.purpose.kind === 'solution' ? step.purpose : {};
  const summary = text && cause ? getCauseText(text, cause).summary : null;
  const detour = describeDetour(game, view, step, text);
  const { why = '' } = describeTask(session.frame().world, step.command);
  return (
    <>
      {detour !== '' && <span>{`${detour} ${why}`}</span>}
      {summary !== null && !props.answers.includes(summary) && (
        <LevelSentence text={summary} lang={text?.lang} />
      )}
      <Directions game={game} step={step} />
    </>
  );
}

function Directions({ game, step }: { readonly game: Game; readonly step: ActionStep }) {
  const { t } = useTranslation('hints');
  const { world } = game.session.frame();
  const { how, values } = describeAction(world, step.command, getToolStore(game).get());
  return (
    <>
      <span className="hint-action">
        <b>{describeTask(world, step.command).goal}.</b>{' '}
        {needsHiddenPanel(world, step.command) && `${t('showAll')} `}
        <CodeText text={how} />
      </span>
      {values.length > 0 && (
        <dl className="hint-values">
          {values.map(({ label, value }) => (
            <div key={`${label} ${value}`}>
              <dt>{label}</dt>
              <dd>{value}</dd>
            </div>
          ))}
        </dl>
      )}
    </>
  );
}

function Wait({ game, until }: { readonly game: Game; readonly until: number | null }) {
  const { t } = useTranslation('hints');
  const { goal } = describeWait(game, until);
  const offer = findSkipOffer(game, until);
  return (
    <>
      <span className="hint-action">
        <b>{goal}.</b> {offer === null && t('skip')}
      </span>
      {offer !== null && (
        <ActionButton size="small" onPress={offer.perform}>
          {offer.label}
        </ActionButton>
      )}
    </>
  );
}

/** The root cause is named only by the answer hint, which can cost points or be turned off. */
function WithheldAnswer({ game }: { readonly game: Game }) {
  const { t } = useTranslation(['hints', 'room']);
  const { confirm, dialog } = useAnswerPrompt(game);
  const [[objective, stage] = ['', 0]] = Object.entries(findAnswerHints(game.session.level));
  return (
    <>
      <span>{t('withheld')}</span>
      {game.can.answerHint && (
        <ActionButton size="small" onPress={() => confirm(() => game.director.revealUpTo(objective, stage))}>
          {t('room:objectives.answer.confirm')}
        </ActionButton>
      )}
      {dialog}
    </>
  );
}

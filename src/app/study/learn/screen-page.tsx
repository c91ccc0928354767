import type { LearningModule, ModuleQuestion, ModuleScreen } from 'virtual:learning-path';
import { useEffect, useId, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { isMotionReduced } from '#ui';
import type { ModuleRoute } from '../../platform/routes/module-route.ts';
import { CodeText } from '../../shell/code-text.tsx';
import { ChoiceInput } from '../../shell/controls/input.tsx';
import { GlossaryScope, GlossaryText } from '../../shell/glossary/glossary-text.tsx';
import { localize } from '../../shell/module-title.ts';
import type { ScreenPhase } from './figure-props.ts';
import { type PageAction, PageButtons } from './module-frame.tsx';
import { ScreenFigure } from './screen-figure.tsx';
import '../questions/question.css';

interface ScreenPageProps {
  readonly module: LearningModule;
  readonly screen: ModuleScreen;
  readonly title: string;
  readonly route: ModuleRoute;
  /** The ID of the submitted option. */
  readonly answer: string | undefined;
  readonly onAnswer: (optionId: string) => void;
  readonly next: PageAction;
}

/** One idea or question beside its figure. The result appears after the simulation has shown it. */
export function ScreenPage({ module, screen, title, route, answer, onAnswer, next }: ScreenPageProps) {
  const { t } = useTranslation('learn');
  const { question } = screen;
  const [chosen, setChosen] = useState(answer ?? '');
  const [isWatching, setWatching] = useState(false);
  const phase = answer === undefined ? 'asking' : isWatching ? 'watching' : 'explained';
  const { figure, button } = useAttention(phase);
  const idea = 'idea' in screen ? localize(screen.idea) : '';
  const submit = () => {
    setWatching(!isMotionReduced());
    onAnswer(chosen);
  };
  const actions = {
    asking: question === undefined ? next : { label: t(`submit.${route.part}`), run: submit },
    watching: { label: t('showResult'), run: () => setWatching(false) },
    explained: next,
  };
  const questionTexts = question === undefined ? [] : [question.text, question.explanation].map(localize);
  return (
    <GlossaryScope texts={[idea, ...questionTexts]}>
      <div className="learn-screen">
        <div className="learn-idea">
          <h1>{title}</h1>
          {idea !== '' && (
            <p>
              <GlossaryText text={idea} />
            </p>
          )}
        </div>
        <div className="learn-figure" ref={figure}>
          <ScreenFigure module={module} screen={screen} phase={phase} onEnd={() => setWatching(false)} />
        </div>
        <form className="learn-question">
          {question !== undefined && (
            <>
              <Options
                question={question}
                chosen={chosen}
                onChoose={phase === 'asking' ? setChosen : undefined}
                showsKey={phase === 'explained'}
              />
              <div className="learn-result" role="status">
                {phase === 'watching' && <p>{t('watching')}</p>}
                {phase === 'explained' && <Result question={question} chosen={chosen} />}
              </div>
            </>
          )}
          <PageButtons
            ref={button}
            route={route}
            action={actions[phase]}
            isUnavailable={
              question !== undefined && phase === 'asking' && chosen === '' && !route.isPresented
            }
          />
        </form>
      </div>
    </GlossaryScope>
  );
}

/** Scrolls to the simulation and then to the result, and moves the focus off the options as they are locked. */
function useAttention(phase: ScreenPhase) {
  const figure = useRef<HTMLDivElement>(null);
  const button = useRef<HTMLButtonElement>(null);
  const previous = useRef(phase);
  useEffect(() => {
    if (phase === previous.current) return;
    if (previous.current === 'asking') button.current?.focus({ preventScroll: true });
    previous.current = phase;
    (phase === 'watching' ? figure : button).current?.scrollIntoView({ block: 'nearest' });
  }, [phase]);
  return { figure, button };
}

function Options(props: {
  readonly question: ModuleQuestion;
  readonly chosen: string;
  /** If undefined, the options are read-only. */
  readonly onChoose: ((optionId: string) => void) | undefined;
  readonly showsKey: boolean;
}) {
  const { question, chosen, onChoose } = props;
  const name = useId();
  const stateOf = (id: string, isRight: boolean) => (isRight ? 'right' : id === chosen ? 'wrong' : undefined);
  return (
    <>
      <p className="learn-stem" id={name}>
        <GlossaryText text={localize(question.text)} />
      </p>
      <div className="learn-options" role="radiogroup" aria-labelledby={name}>
        {question.options.map(({ id, right = false, text }) => (
          <label
            key={id}
            className="question-option"
            data-state={props.showsKey ? stateOf(id, right) : undefined}
          >
            <ChoiceInput
              type="radio"
              name={name}
              value={id}
              checked={id === chosen}
              disabled={onChoose === undefined}
              onChange={() => onChoose?.(id)}
            />
            <CodeText text={localize(text)} />
          </label>
        ))}
      </div>
    </>
  );
}

function Result({ question, chosen }: { readonly question: ModuleQuestion; readonly chosen: string }) {
  const { t } = useTranslation('learn');
  const key = question.options.find(({ right }) => right);
  const outcome = chosen === key?.id ? 'correct' : chosen === '' ? 'shown' : 'incorrect';
  return (
    <>
      <p className="learn-outcome" data-outcome={outcome}>
        <CodeText text={t(`outcome.${outcome}`, { answer: key && localize(key.text) })} />
      </p>
      <p>
        <GlossaryText text={localize(question.explanation)} />
      </p>
    </>
  );
}

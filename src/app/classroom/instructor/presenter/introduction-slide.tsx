import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { courseRoutes } from '#api';
import type { Gradebook } from '#classroom';
import { isMotionReduced } from '#ui';
import { CodeText } from '../../../shell/code-text.tsx';
import { localize } from '../../../shell/module-title.ts';
import { ScreenFigure } from '../../../study/learn/screen-figure.tsx';
import { getOptionLetter } from '../../trainee/vote/option-letter.ts';
import { useInstructorQuery } from '../data/instructor-api.ts';
import { BarChart } from './bar-chart.tsx';
import { FittedBox } from './fitted-box.tsx';
import type { IntroductionContent } from './slides.ts';
import { listVotes, sumCounts } from './tallies.ts';
import '../../../study/learn/learn.css';

const POLL_MS = 1000;

interface IntroductionProps {
  readonly content: IntroductionContent;
  readonly gradebook: Gradebook;
}

/** An introduction screen. The correct option is marked after the simulation has shown it. */
export function IntroductionSlide({ content, gradebook }: IntroductionProps) {
  const { module, screen, step } = content;
  const isAnswer = step === 'answer';
  const [hasPlayed, setPlayed] = useState(isAnswer);
  if (hasPlayed && !isAnswer) setPlayed(false);
  const isExplained = isAnswer && (hasPlayed || isMotionReduced());
  const phase = isExplained ? 'explained' : isAnswer ? 'watching' : 'asking';
  return (
    <div className="presenter-columns">
      <FittedBox>
        <h1>{localize(screen.title)}</h1>
        {!isExplained && (
          <p>
            <CodeText text={localize(screen.idea)} />
          </p>
        )}
        <Prediction content={content} gradebook={gradebook} isExplained={isExplained} />
      </FittedBox>
      <FittedBox className="learn-figure">
        <ScreenFigure
          key={String(isAnswer)}
          module={module}
          screen={screen}
          phase={phase}
          onEnd={() => setPlayed(true)}
        />
      </FittedBox>
    </div>
  );
}

/** Hides the distribution until voting has closed, so that it does not influence the votes. */
function Prediction({
  content,
  gradebook,
  isExplained,
}: IntroductionProps & { readonly isExplained: boolean }) {
  const { t } = useTranslation('presenter');
  const { data = [] } = useInstructorQuery(courseRoutes.countVotes({ id: gradebook.course.id }), POLL_MS);
  const { question } = content.screen;
  if (question === undefined) return null;
  const isOpen = content.step === 'vote';
  const counts = listVotes(data, content.module.id, content.screen);
  const all = gradebook.rows.filter(({ hasJoined }) => hasJoined).length;
  const tallies = question.options.map(({ id, text, right = false }, index) => ({
    id,
    label: `${getOptionLetter(index)}. ${localize(text)}`,
    count: counts[index] ?? 0,
    isHighlighted: isExplained && right,
  }));
  const votes = sumCounts(tallies);
  const letter = getOptionLetter(question.options.findIndex(({ right }) => right));
  return (
    <>
      <p className="learn-stem">
        <CodeText text={localize(question.text)} />
      </p>
      <BarChart tallies={tallies} total={isOpen ? null : votes} />
      <p role="status">
        {isExplained ? (
          <>
            <strong>{t('poll.answer', { letter })}</strong> <CodeText text={localize(question.explanation)} />
          </>
        ) : (
          <strong>{t(isOpen ? 'poll.open' : 'poll.closed', { votes, all })}</strong>
        )}
      </p>
    </>
  );
}

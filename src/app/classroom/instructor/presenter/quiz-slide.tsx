import { useTranslation } from 'react-i18next';
import { selectTranslation } from '#i18n';
import { lazyView } from '#ui';
import { Exhibit } from '../../../study/questions/exhibit/exhibit.tsx';
import { QuestionStem } from '../../../study/questions/question-stem.tsx';
import { BarChart } from './bar-chart.tsx';
import { FittedBox } from './fitted-box.tsx';
import { isArrangement, listPartners, type QuestionContent, tallyOptions } from './quiz-review.ts';

const HotArea = lazyView(
  async () => (await import('../../../study/questions/hot-area/hot-area.tsx')).HotAreaQuestionView,
);

/** A quiz question with the class's answers, and then with the key and its explanations. */
export function QuizSlide({ content }: { readonly content: QuestionContent }) {
  const { t, i18n } = useTranslation('presenter');
  const { statistics, number, all, showsAnswer } = content;
  const { item, asked, correct } = statistics;
  const text = selectTranslation(item.text, i18n.language);
  if (text === undefined) return null;
  // The counts of a sequence or a matching question refer to the key.
  const hasCounts = showsAnswer || !isArrangement(item);
  const heading = <h1>{t('quiz.title', { number, all })}</h1>;
  const options = (
    <>
      <BarChart tallies={tallyOptions(content, text)} total={hasCounts ? asked : null} />
      {item.kind === 'match' && !showsAnswer && (
        <p>{t('quiz.partners', { partners: listPartners(item, text).join(' · ') })}</p>
      )}
      {hasCounts && <p className="class-quiet">{t(isArrangement(item) ? 'quiz.placed' : 'quiz.chosen')}</p>}
      <p role="status">{showsAnswer && <strong>{t('quiz.result', { correct, asked })}</strong>}</p>
    </>
  );
  // A picture does not shrink with the text, so it gets its own column, and the explanations replace the question.
  if (item.kind === 'hotArea' || item.exhibit?.kind === 'console' || item.exhibit?.kind === 'clusterView')
    return (
      <div className="presenter-columns presenter-pictured">
        <FittedBox>
          {heading}
          {!showsAnswer && <QuestionStem text={text.question} />}
          {options}
        </FittedBox>
        <div className="presenter-box presenter-exhibit">
          <Exhibit item={item} />
          {item.screen !== undefined && (
            <HotArea item={item} answer={[]} onAnswer={undefined} isExplained={false} />
          )}
        </div>
      </div>
    );
  return (
    <div className="presenter-columns">
      <FittedBox>
        {heading}
        <QuestionStem text={text.question} />
        <Exhibit item={item} />
      </FittedBox>
      <FittedBox>{options}</FittedBox>
    </div>
  );
}

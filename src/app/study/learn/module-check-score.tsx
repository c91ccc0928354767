import type { CheckScreen, LearningModule } from 'virtual:learning-path';
import { useTranslation } from 'react-i18next';
import { type ModuleRoute, moduleRoute } from '../../platform/routes/module-route.ts';
import { hrefOf } from '../../platform/routes/route.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { localize } from '../../shell/module-title.ts';
import { type PageAction, PageButtons } from './module-frame.tsx';
import type { Answers } from './use-answers.ts';

export const isCorrect = ({ id, question }: CheckScreen, answers: Answers): boolean =>
  question.options.some((option) => option.right && option.id === answers[id]);

/** Shows the score of a check, and links each missed question to the screen that teaches its answer. */
export function ModuleCheckScore(props: {
  readonly module: LearningModule;
  readonly route: ModuleRoute;
  readonly answers: Answers;
  readonly onRetry: () => void;
  readonly next: PageAction;
}) {
  const { t } = useTranslation('learn');
  const { module, route, answers } = props;
  const missed = module.check.filter((screen) => !isCorrect(screen, answers));
  const all = module.check.length;
  const options = { back: hrefOf(route), isPresented: route.isPresented };
  const toReview = module.introduction.flatMap(({ id, title }, index) =>
    missed.some(({ taughtBy }) => taughtBy === id) ? [{ id, title, page: index + 1 }] : [],
  );
  return (
    <div className="learn-summary">
      <h1>{t('check.score', { correct: all - missed.length, all })}</h1>
      <p>{t(missed.length === 0 ? 'check.passed' : 'check.missed')}</p>
      {missed.length > 0 && (
        <ul className="learn-links">
          {toReview.map(({ id, title, page }) => (
            <li key={id}>
              <a href={hrefOf(moduleRoute(module.id, 'introduction', { ...options, page }))}>
                {localize(title)}
              </a>
            </li>
          ))}
        </ul>
      )}
      <PageButtons route={route} action={props.next}>
        {missed.length > 0 && <ActionButton onPress={props.onRetry}>{t('check.retry')}</ActionButton>}
      </PageButtons>
    </div>
  );
}

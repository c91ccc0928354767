import { type LearningModule, loadModule } from 'virtual:learning-path';
import { useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { preferCoreStep } from '../../platform/progress/core-course.ts';
import { findModule } from '../../platform/progress/course-order.ts';
import {
  completeStep,
  getModuleStep,
  moveToStep,
  type PathStep,
} from '../../platform/progress/learning-path.ts';
import type { ModuleRoute } from '../../platform/routes/module-route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { localize } from '../../shell/module-title.ts';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { isCorrect, ModuleCheckScore } from './module-check-score.tsx';
import { ModuleFrame, type PageAction, useExit } from './module-frame.tsx';
import { ScreenPage } from './screen-page.tsx';
import { TodayPage } from './today-page.tsx';
import { useAnswers } from './use-answers.ts';
import './learn.css';

/** Shows a page of a module's introduction or check. */
export function LearnScreen({ route }: { readonly route: ModuleRoute }) {
  const { moduleId, part, back, isPresented } = route;
  const { progress } = useServices();
  const module = useResolvedValue(() => loadModule(moduleId), moduleId);
  const entry = findModule(moduleId);
  const isOnPath = back === null && !isPresented;
  useEffect(() => {
    if (entry !== undefined && isOnPath)
      void progress.change((current) =>
        moveToStep(current, preferCoreStep(current, getModuleStep(entry, part))),
      );
  }, [progress, entry, part, isOnPath]);
  if (module === null || entry === undefined) return <LoadingScreen />;
  const step = getModuleStep(entry, part);
  const Part = part === 'introduction' ? Introduction : Check;
  return <Part key={`${step.id} ${isPresented}`} module={module} step={step} route={route} />;
}

interface PartProps {
  readonly module: LearningModule;
  readonly step: PathStep;
  readonly route: ModuleRoute;
}

/** Keeps the page number within a part, and returns the action that leads to the next page or step. */
function usePaging({ step, route }: PartProps, pageCount: number, onFinish: () => void) {
  const { t } = useTranslation('learn');
  const exit = useExit(route, step);
  const page = Math.min(route.page, pageCount);
  const finish = () => {
    onFinish();
    exit.run();
  };
  const next: PageAction =
    page < pageCount
      ? { label: t('continue'), run: () => navigate({ ...route, page: page + 1 }) }
      : { label: exit.label, run: finish };
  return { route: { ...route, page }, next };
}

/** Returns a function that records the step as completed, unless an instructor is presenting it. */
function useCompletion({ step, route }: PartProps): () => void {
  const { progress } = useServices();
  return () => {
    if (!route.isPresented) void progress.change((current) => completeStep(current, step));
  };
}

function Introduction(props: PartProps) {
  const { module, step } = props;
  const { answers, answer, clear } = useAnswers(props.route);
  const complete = useCompletion(props);
  const pageCount = module.introduction.length;
  const { route, next } = usePaging(props, pageCount, () => {
    complete();
    clear();
  });
  const screen = module.introduction[route.page - 1];
  return (
    <ModuleFrame route={route} step={step} pageCount={pageCount}>
      {screen !== undefined && (
        <ScreenPage
          key={screen.id}
          module={module}
          screen={screen}
          title={localize(screen.title)}
          route={route}
          answer={answers[screen.id]}
          onAnswer={(option) => answer(screen.id, option)}
          next={next}
        />
      )}
    </ModuleFrame>
  );
}

/** The questions are followed by the result and by the comparison with current products. */
function Check(props: PartProps) {
  const { t } = useTranslation('learn');
  const { module, step } = props;
  const { answers, answer, clear } = useAnswers(props.route);
  const complete = useCompletion(props);
  const count = module.check.length;
  const pageCount = count + 2;
  const { route, next } = usePaging(props, pageCount, clear);
  const screen = module.check[route.page - 1];
  const submit = (screenId: string, option: string) => {
    const all = answer(screenId, option);
    if (module.check.every((one) => isCorrect(one, all))) complete();
  };
  const retry = () => {
    clear();
    navigate({ ...route, page: 1 });
  };
  return (
    <ModuleFrame route={route} step={step} pageCount={pageCount}>
      {screen !== undefined && (
        <ScreenPage
          key={screen.id}
          module={module}
          screen={screen}
          title={t('check.question', { number: route.page, all: count })}
          route={route}
          answer={answers[screen.id]}
          onAnswer={(option) => submit(screen.id, option)}
          next={next}
        />
      )}
      {route.page === count + 1 && (
        <ModuleCheckScore module={module} route={route} answers={answers} onRetry={retry} next={next} />
      )}
      {route.page === pageCount && <TodayPage module={module} route={route} next={next} />}
    </ModuleFrame>
  );
}

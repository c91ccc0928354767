import { stock } from 'virtual:items';
import { lazyView } from '#ui';
import { findModule } from '../../platform/progress/course-order.ts';
import { CERTIFICATIONS, STUDY_PREFIX, TASKS_PREFIX } from '../../platform/routes/study-routes.ts';
import { useServices } from '../../platform/services.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { useResolvedValue } from '../../shell/use-resolved-value.ts';
import { LocalExamScreen } from '../exam/local-exam-screen.tsx';
import { KeyGate } from '../questions/key-gate.tsx';
import { ModulePracticePage } from './module-practice.tsx';
import { PlacementPage } from './placement-page.tsx';
import { PracticeOverview } from './practice-overview.tsx';
import { QuestionPage } from './question-page.tsx';
import { isQuestionPath, parseQuestionPath } from './question-route.ts';
import { QuizPage } from './quiz-page.tsx';
import { QuizSetupPage } from './quiz-setup-page.tsx';
import { ReadinessPage } from './readiness-page.tsx';
import { NotFoundPage } from './study-page.tsx';
import { openStudyStores } from './study-stores.ts';
import './practice.css';

const PerformanceTasksScreen = lazyView(
  async () => (await import('../performance-tasks/performance-tasks-screen.tsx')).PerformanceTasksScreen,
);

const AssessmentPage = lazyView(async () => (await import('./assessment-page.tsx')).AssessmentPage);

/** Routes to the practice questions, a study page, the performance tasks or an exam. */
export function PracticeScreen({ path }: { readonly path: readonly string[] }) {
  const [first = '', ...rest] = path;
  if (isQuestionPath(path) || first === STUDY_PREFIX) return <StudyScreen path={path} />;
  if (first === TASKS_PREFIX) return <PerformanceTasksScreen path={rest} />;
  return <LocalExamScreen examId={first} page={rest} />;
}

function StudyScreen({ path }: { readonly path: readonly string[] }) {
  const { storage } = useServices();
  const stores = useResolvedValue(() => openStudyStores(storage, stock.items), 'study');
  if (stores === null) return <LoadingScreen />;
  const question = parseQuestionPath(path);
  if (question !== null) return <QuestionPage stores={stores} route={question} />;
  const [, page, subject = ''] = path;
  if (page === undefined) return <PracticeOverview stores={stores} />;
  if (page === 'placement') return <PlacementPage stores={stores} />;
  if (page === 'assessment')
    return (
      <KeyGate set="forms">
        <AssessmentPage />
      </KeyGate>
    );
  if (page === 'new-quiz') return <QuizSetupPage stores={stores} />;
  if (page === 'quiz') return <QuizPage stores={stores} />;
  const module = findModule(subject);
  if (page === 'module' && module !== undefined)
    return <ModulePracticePage stores={stores} module={module} />;
  const certification = CERTIFICATIONS.find((id) => id === subject);
  if (page !== 'readiness' || certification === undefined) return <NotFoundPage subject="page" />;
  return <ReadinessPage stores={stores} certification={certification} />;
}

// Import these first: they define the CSS layer order and the base styles for every screen.
import '#ui/shell.css';
import './shell/styles/tokens.css';
import './shell/styles/base.css';
import { type MouseEvent, type ReactNode, Suspense, useEffect, useMemo, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView, ReportProblemContext } from '#ui';
import { challengeViews } from './challenge/lazy-views.ts';
import { DiskCopyWarning } from './game/saves/disk-copy-warning.tsx';
import { CourseScreen } from './home/course/course-screen.tsx';
import { useRememberModule } from './home/course/last-module.ts';
import { TitleScreen } from './home/title/title-screen.tsx';
import { findModule } from './platform/progress/course-order.ts';
import { findLearningRoute } from './platform/progress/learning-routes.ts';
import { courseRoute, LIBRARY_ID } from './platform/routes/course-routes.ts';
import { hasPackageScreen } from './platform/routes/lms-package.ts';
import { isLockedDuringExams } from './platform/routes/locked-routes.ts';
import { isFromClassServer, readLmsPackage } from './platform/routes/page-host.ts';
import { hrefOf, isSameScreen, type Route } from './platform/routes/route.ts';
import { useRoute } from './platform/routes/use-route.ts';
import { useServices } from './platform/services.ts';
import {
  isCustomLevelId,
  parseEditorPlayMode,
  stripEditorPlaySuffix,
} from './platform/store/custom-level-index.ts';
import { useStore } from './platform/store/external-store.ts';
import { ChallengeViewsContext } from './play/challenge-views.ts';
import { Announcer } from './shell/announcer.tsx';
import { BlockedEditNotice } from './shell/blocked-edit-notice.tsx';
import { EngineErrorNotice } from './shell/engine-error-notice.tsx';
import { ErrorBoundary } from './shell/error-boundary.tsx';
import { focusHeading } from './shell/heading-focus.ts';
import { lazyWithTexts } from './shell/lazy-with-texts.ts';
import { useLevelTitle } from './shell/level-title.ts';
import { LoadingScreen } from './shell/loading-screen.tsx';
import { NavigationBar } from './shell/navigation-bar.tsx';
import { NewBuildNotice } from './shell/new-build-notice.tsx';
import { reportProblem } from './shell/problem/problem-store.ts';
import { ProblemReportDialog } from './shell/problem/report-dialog.tsx';

const SettingsScreen = lazyView(
  async () => (await import('./home/settings/settings-screen.tsx')).SettingsScreen,
);
const BriefingScreen = lazyWithTexts(
  async () => (await import('./play/briefing/briefing-screen.tsx')).BriefingScreen,
);
// The rack room does not wait for the handbook, which loads when it is opened.
const PlayScreen = lazyWithTexts(
  async () => (await import('./play/room/play-screen.tsx')).PlayScreen,
  ['game'],
);
const DebriefScreen = lazyWithTexts(
  async () => (await import('./play/debrief/debrief-screen.tsx')).DebriefScreen,
);

const PracticeScreen = lazyWithTexts(
  async () => (await import('./study/practice/practice-screen.tsx')).PracticeScreen,
);
const LearnScreen = lazyWithTexts(async () => (await import('./study/learn/learn-screen.tsx')).LearnScreen);
const ExamsScreen = lazyWithTexts(async () => (await import('./study/exam/exams-screen.tsx')).ExamsScreen);
const HandbookScreen = lazyWithTexts(
  async () => (await import('./handbook/handbook-screen.tsx')).HandbookScreen,
);
const TemplateListScreen = lazyWithTexts(
  async () => (await import('./sandbox/template-list-screen.tsx')).TemplateListScreen,
);
const SandboxScreen = lazyWithTexts(async () => (await import('./sandbox/sandbox-screen.tsx')).SandboxScreen);
const DescribeScreen = lazyWithTexts(
  async () => (await import('./sandbox/describe/describe-screen.tsx')).DescribeScreen,
);
const ThenAndNowScreen = lazyWithTexts(
  async () => (await import('./sandbox/then-and-now/then-and-now-screen.tsx')).ThenAndNowScreen,
);
const YearScreen = lazyWithTexts(async () => (await import('./year/year-screen.tsx')).YearScreen);
const ExerciseScreen = lazyWithTexts(
  async () => (await import('./study/exercises/exercise-screen.tsx')).ExerciseScreen,
);
const ClassScreen = lazyWithTexts(
  async () => (await import('./classroom/trainee/class-screen.tsx')).TraineeClassScreen,
);
const InstructorScreen = lazyWithTexts(
  async () => (await import('./classroom/instructor/instructor-screen.tsx')).InstructorScreen,
  ['game', 'handbook', 'instructor'],
);
const CertificateScreen = lazyWithTexts(
  async () => (await import('./classroom/trainee/certificate-screen.tsx')).VerifyCertificateScreen,
);
const ExamLockPage = lazyWithTexts(
  async () => (await import('./classroom/hosted-exam/exam-lock-page.tsx')).ExamLockPage,
);
const KeyGate = lazyWithTexts(async () => (await import('./study/questions/key-gate.tsx')).KeyGate);
const PackageScreen = lazyWithTexts(async () => (await import('./lms/package-screen.tsx')).PackageScreen);
const EditorScreen = lazyWithTexts(async () => (await import('./editor/editor-screen.tsx')).EditorScreen);

/** Loads the play screen and its translations before the first render. */
export const preloadPlayScreen = (): Promise<void> => PlayScreen.preload();

const reportError = (error: unknown): void => reportProblem({ error });

/** The root component. Renders the screen that matches the current route. */
export function App() {
  const route = useValidRoute();
  const { t } = useTranslation('app');
  const isLocked = isLockedDuringExams(route, useStore(useServices().examLocks));
  useDocumentTitle(route);
  useFocusOnNavigation(route);
  useRememberModule(route);
  return (
    <>
      {/* biome-ignore lint/a11y/useValidAnchor: users expect a skip link, but the router owns the fragment */}
      <a className="app-skip" href="#main" onClick={focusMain}>
        {t('shell.skip')}
      </a>
      <NavigationBar route={route} />
      <ErrorBoundary key={getScreenKey(route)} name={t('shell.thisScreen')} isPage>
        <Suspense fallback={<LoadingScreen />}>
          <ChallengeViewsContext value={challengeViews}>
            <ReportProblemContext value={reportError}>
              {isLocked ? <ExamLockPage /> : <Screen route={route} />}
            </ReportProblemContext>
          </ChallengeViewsContext>
        </Suspense>
      </ErrorBoundary>
      {/* The play screen has controls along every edge, so it positions this notice itself. */}
      {!showsRoom(route) && <NewBuildNotice />}
      {!showsRoom(route) && <DiskCopyWarning />}
      <BlockedEditNotice />
      <EngineErrorNotice />
      <ProblemReportDialog screen={route.screen} />
      <Announcer />
    </>
  );
}

/** Returns the current route, or the library if the route refers to an unavailable module or level. */
function useValidRoute(): Route {
  const route = useRoute();
  const customLevels = useStore(useServices().ownLevels);
  const isAvailable = (levelId: string): boolean => {
    const level = customLevels[stripEditorPlaySuffix(levelId)];
    // A level with errors can still be edited, and played from within the editor.
    return (
      level?.isReady === true ||
      (level !== undefined && (route.screen === 'editor' || parseEditorPlayMode(levelId) !== null))
    );
  };
  const isLevelMissing = 'levelId' in route && isCustomLevelId(route.levelId) && !isAvailable(route.levelId);
  const isMissing =
    isLevelMissing ||
    ('moduleId' in route &&
      !findModule(route.moduleId) &&
      !(route.screen === 'course' && (route.moduleId === LIBRARY_ID || findLearningRoute(route.moduleId))));
  return useMemo(
    () => (isMissing ? { ...courseRoute(LIBRARY_ID), unknown: hrefOf(route) } : route),
    [route, isMissing],
  );
}

/** Only a class server withholds the question bank, so other hosts load these screens without waiting. */
const withKeyGate = (screen: ReactNode): ReactNode =>
  isFromClassServer() ? <KeyGate set="bank">{screen}</KeyGate> : screen;

function Screen({ route }: { readonly route: Route }) {
  const lmsPackage = readLmsPackage();
  if (lmsPackage !== null && hasPackageScreen(lmsPackage, route)) return <PackageScreen route={route} />;
  switch (route.screen) {
    case 'title':
      return <TitleScreen />;
    case 'course':
      return <CourseScreen unknown={route.unknown} moduleId={route.moduleId} />;
    case 'learn':
      return <LearnScreen route={route} />;
    case 'settings':
      return <SettingsScreen />;
    case 'practice':
      return withKeyGate(<PracticeScreen path={route.path ?? []} />);
    case 'exams':
      return withKeyGate(<ExamsScreen />);
    case 'handbook':
      return <HandbookScreen page={route.page} />;
    case 'sandbox':
      return route.sandboxId === null ? (
        <TemplateListScreen />
      ) : (
        <SandboxScreen key={route.sandboxId} sandboxId={route.sandboxId} />
      );
    case 'describe-cluster':
      return <DescribeScreen key={route.source} source={route.source} />;
    case 'then-and-now':
      return <ThenAndNowScreen experiment={route.experiment} />;
    case 'try':
      return <ExerciseScreen key={route.room} room={route.room} back={route.back} />;
    case 'class':
      return <ClassScreen pin={route.pin} path={route.path ?? []} />;
    case 'certificate':
      return <CertificateScreen code={route.code} />;
    case 'trainer':
      return <InstructorScreen classId={route.classId} view={route.view} />;
    case 'briefing':
      return <BriefingScreen levelId={route.levelId} seed={route.seed} onYourOwn={route.onYourOwn} />;
    case 'play':
      return <PlayScreen levelId={route.levelId} seed={route.seed} onYourOwn={route.onYourOwn === true} />;
    case 'debrief':
      return <DebriefScreen levelId={route.levelId} />;
    case 'year':
      return <YearScreen challengeId={route.levelId} isRun={route.isRun === true} />;
    case 'editor':
      return <EditorScreen levelId={route.levelId} />;
  }
}

const showsRoom = (route: Route): boolean =>
  route.screen === 'play' ||
  (route.screen === 'sandbox' && route.sandboxId !== null) ||
  (route.screen === 'year' && route.isRun === true);

const isLibraryRoute = (route: Route): boolean =>
  route.screen === 'course' && route.moduleId !== undefined && !findLearningRoute(route.moduleId);

function getScreenKey(route: Route): string {
  return 'levelId' in route ? `${route.screen}/${route.levelId}` : route.screen;
}

function useDocumentTitle(route: Route): void {
  const { t } = useTranslation('app');
  const level = useLevelTitle('levelId' in route ? route.levelId : null);
  const product = t('shell.product');
  const name = isLibraryRoute(route) ? 'library' : route.screen;
  const screen = name === 'title' ? '' : t(`shell.titles.${name}`, { level });
  useEffect(() => {
    document.title = screen === '' ? product : `${screen} · ${product}`;
  }, [screen, product]);
}

/** Focuses the new screen's heading after navigation, so keyboard and screen reader users start there. */
function useFocusOnNavigation(route: Route): void {
  const before = useRef<Route | null>(null);
  // A screen can change its own URL before its heading has been found, so only a new screen cancels the wait.
  const cancel = useRef(() => {});
  useEffect(() => {
    const last = before.current;
    before.current = route;
    if (last === null || isSameScreen(last, route)) return;
    window.scrollTo(0, 0);
    cancel.current();
    cancel.current = focusHeading();
  }, [route]);
}

function focusMain(event: MouseEvent): void {
  // Following the link would change the URL fragment, which holds the route.
  event.preventDefault();
  document.querySelector<HTMLElement>('main')?.focus();
}

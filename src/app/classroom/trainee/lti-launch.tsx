import { type ReactNode, useEffect } from 'react';
import { useTranslation } from 'react-i18next';
import { lazyView } from '#ui';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { ActionButton } from '../../shell/controls/button.tsx';
import { useHiddenNavigation } from '../../shell/hidden-navigation.ts';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';
import { storeLtiSeatToken } from './find-seat.ts';
import { InstructorLaunch } from './lti-instructor-launch.tsx';

const LtiPicker = lazyView(async () => (await import('./lti-picker.tsx')).LtiPicker);

const registrationProblems = ['notFromPlatform', 'notInvited', 'registrationFailed'] as const;

const problems = [
  'old',
  'malformed',
  'unknownPlatform',
  'wrongAudience',
  'wrongDeployment',
  'wrongBrowser',
  'wrongKey',
  'platformAway',
  'noLearner',
  'noLevel',
  'noExam',
  'wrongRule',
  'examLocked',
  'notInstructor',
  'noLinks',
] as const;

/** The page for the outcome of an LTI launch, or null if the address does not come from one. */
export function renderLtiLaunchPage(pin: string | null): ReactNode {
  const query = new URLSearchParams(location.hash.split('?')[1]);
  const [token, problem, ticket] = [query.get('seat'), query.get('problem'), query.get('picker')];
  const registrationProblem = registrationProblems.find((one) => one === problem);
  if (query.has('registered') || registrationProblem)
    return <RegistrationPage problem={registrationProblem} />;
  if (ticket !== null) return <LtiPicker ticket={ticket} isUnauthorized={query.has('grades')} />;
  if (problem !== null) return <LaunchErrorPage problem={problem} />;
  if (query.has('instructor')) return <InstructorLaunch query={query} />;
  return pin !== null && token !== null ? <LearnerLaunch pin={pin} token={token} /> : null;
}

/** Stores the seat token from an LTI launch and removes it from the URL, which users might copy and share. */
function LearnerLaunch({ pin, token }: { readonly pin: string; readonly token: string }) {
  const services = useServices();
  useEffect(() => {
    void storeLtiSeatToken(services, pin, token).then(() => navigate({ screen: 'class', pin }, 'replace'));
  }, [services, pin, token]);
  return <LoadingScreen />;
}

/** Explains why an LTI launch failed and who can fix it. */
function LaunchErrorPage({ problem }: { readonly problem: string }) {
  const { t } = useTranslation('lms');
  const known = problems.find((one) => one === problem) ?? 'malformed';
  return (
    <NoticePage tone="warning" title={t('launch.title')} problem={{ error: `LTI launch failed: ${known}` }}>
      <p>{t(`launch.${known}`)}</p>
    </NoticePage>
  );
}

/** The outcome of LTI Dynamic Registration. The LMS shows this page in a frame or in a new window. */
function RegistrationPage({
  problem,
}: {
  readonly problem: (typeof registrationProblems)[number] | undefined;
}) {
  const { t } = useTranslation('lti');
  useHiddenNavigation();
  const platform: Window = window.opener ?? window.parent;
  const close = () => platform.postMessage({ subject: 'org.imsglobal.lti.close' }, '*');
  return (
    <NoticePage
      tone={problem ? 'warning' : 'neutral'}
      problem={problem && { error: `LTI registration failed: ${problem}` }}
      title={t(problem ? 'registration.failedTitle' : 'registration.title')}
      actions={
        platform !== window && (
          <ActionButton kind="primary" onPress={close}>
            {t('registration.close')}
          </ActionButton>
        )
      }
    >
      <p>{t(`registration.${problem ?? 'done'}`)}</p>
    </NoticePage>
  );
}

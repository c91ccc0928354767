import { levelIndex } from 'virtual:levels';
import { useEffect, useRef, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { ltiRoutes } from '#api';
import { apiRequest } from '../../platform/api/api-request.ts';
import { INSTRUCTOR_TOKEN_KEY } from '../../platform/api/instructor-token.ts';
import { hrefOf, type Route } from '../../platform/routes/route.ts';
import { navigate } from '../../platform/routes/use-route.ts';
import { useServices } from '../../platform/services.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { LoadingScreen } from '../../shell/loading-screen.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';

const gradeProblems = ['noColumn', 'gradeHost', 'noToken'] as const;

const gradebookOf = (classId: string): Route => ({ screen: 'trainer', classId, view: 'course' });

/** The page for a user other than a learner who opens an LTI link. */
export function InstructorLaunch({ query }: { readonly query: URLSearchParams }) {
  const ticket = query.get('signIn');
  return ticket === null ? (
    <LinkSetupPage query={query} />
  ) : (
    <SignIn key={ticket} ticket={ticket} query={query} />
  );
}

/** Exchanges a launch's ticket for a session. Then opens the gradebook, unless the link cannot send grades. */
function SignIn({ ticket, query }: { readonly ticket: string; readonly query: URLSearchParams }) {
  const { t } = useTranslation('lms');
  const { storage } = useServices();
  const [hasFailed, setFailed] = useState(false);
  const isRedeemed = useRef(false);
  useEffect(() => {
    if (isRedeemed.current) return;
    isRedeemed.current = true;
    void apiRequest(ltiRoutes.signIn(), { token: ticket }).then(async (session) => {
      if (!session.ok) return setFailed(true);
      const { courseId, token } = session.value;
      await storage.write(INSTRUCTOR_TOKEN_KEY, token);
      if (query.get('grades') === 'ready') return navigate(gradebookOf(courseId), 'replace');
      const next = new URLSearchParams(query);
      next.delete('signIn');
      next.set('course', courseId);
      location.replace(`#/class?${next}`);
    });
  }, [ticket, query, storage]);
  if (!hasFailed) return <LoadingScreen />;
  return (
    <NoticePage tone="warning" title={t('launch.title')} problem={{ error: 'LTI instructor sign-in failed' }}>
      <p>{t('instructor.signInFailed')}</p>
    </NoticePage>
  );
}

/** Shows whether a link can send grades. The page itself grants no access. */
function LinkSetupPage({ query }: { readonly query: URLSearchParams }) {
  const { t } = useTranslation('lms');
  const level = levelIndex.find(({ id }) => id === query.get('level'));
  const problem = gradeProblems.find((one) => one === query.get('grades'));
  const [detail, courseId] = [query.get('detail'), query.get('course')];
  const undelivered = Number(query.get('undelivered'));
  const view = query.get('level') === '' ? 'exam' : 'desks';
  const signIn = hrefOf({ screen: 'trainer', classId: query.get('instructor'), view });
  return (
    <NoticePage
      tone={problem !== undefined || undelivered > 0 ? 'warning' : 'neutral'}
      title={t('instructor.title')}
      actions={
        <>
          {courseId !== null && (
            <LinkButton kind="primary" href={hrefOf(gradebookOf(courseId))}>
              {t('instructor.gradebook')}
            </LinkButton>
          )}
          {level && (
            <LinkButton
              kind={courseId === null ? 'primary' : undefined}
              href={hrefOf({ screen: 'briefing', levelId: level.id })}
            >
              {t('instructor.preview')}
            </LinkButton>
          )}
          {courseId === null && (
            <LinkButton href={signIn} target="_blank" rel="noreferrer">
              {t('instructor.signIn')}
            </LinkButton>
          )}
        </>
      }
    >
      {courseId === null && <p>{t('instructor.lead')}</p>}
      {level === undefined && <p>{t('instructor.noPreview')}</p>}
      <p className={problem && 'app-notice'} style={{ overflowWrap: 'anywhere' }}>
        {t(`instructor.${problem ?? 'ready'}`)} {problem && detail && <samp>{detail}</samp>}
      </p>
      {undelivered > 0 && <p className="app-notice">{t('instructor.undelivered', { count: undelivered })}</p>}
    </NoticePage>
  );
}

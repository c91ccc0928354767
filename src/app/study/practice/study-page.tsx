import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import { canOpenRoute } from '../../platform/routes/page-host.ts';
import { hrefOf, type Route } from '../../platform/routes/route.ts';
import { PRACTICE_ROUTE } from '../../platform/routes/study-routes.ts';
import { LinkButton } from '../../shell/controls/button.tsx';
import { NoticePage } from '../../shell/notice-page.tsx';

/** The layout of a study page. It focuses its heading, because it can replace a quiz without a URL change. */
export function StudyPage(props: {
  readonly title: string;
  readonly eyebrow?: string;
  readonly children: ReactNode;
}) {
  const { t } = useTranslation('study');
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    heading.current?.focus({ preventScroll: true });
    window.scrollTo(0, 0);
  }, []);
  return (
    <div className="app-screen">
      <main className="app-page study" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <div>
            {props.eyebrow !== undefined && <p className="app-eyebrow">{props.eyebrow}</p>}
            <h1 ref={heading} tabIndex={-1}>
              {props.title}
            </h1>
          </div>
          <RouteButton route={PRACTICE_ROUTE}>{t('toPractice')}</RouteButton>
        </header>
        {props.children}
      </main>
    </div>
  );
}

/** A link that looks like a button. Renders nothing if a SCORM package does not include the route. */
export function RouteButton(props: {
  readonly route: Route;
  readonly kind?: 'primary' | 'quiet' | undefined;
  readonly children: ReactNode;
}) {
  if (!canOpenRoute(props.route)) return null;
  return (
    <LinkButton kind={props.kind} href={hrefOf(props.route)}>
      {props.children}
    </LinkButton>
  );
}

export function NotFoundPage({ subject }: { readonly subject: 'page' | 'question' }) {
  const { t } = useTranslation('study');
  const back = <RouteButton route={PRACTICE_ROUTE}>{t('toPractice')}</RouteButton>;
  return (
    <NoticePage tone="neutral" title={t(`missing.${subject}`)} actions={back}>
      <p>{t('missing.body')}</p>
    </NoticePage>
  );
}

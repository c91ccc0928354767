import { type ReactNode, useEffect, useRef } from 'react';
import { useTranslation } from 'react-i18next';
import type { ExamSessionOverview } from '#exam';
import { ApiErrorNotice } from '../../../platform/api/api-error-notice.tsx';
import type { ApiQuery } from '../../../platform/api/use-api-query.ts';
import { ActionButton, LinkButton } from '../../../shell/controls/button.tsx';
import { hrefOfExamPage } from './exam-subpage.ts';
import '../../../study/exam/exam.css';

export interface ExamReportProps {
  readonly classId: string;
  readonly overview: ExamSessionOverview;
}

/** The frame of a page below the dashboard: its heading, navigation, and loading and error states. */
export function ExamReportPage<T>(
  props: ExamReportProps & {
    readonly title: string;
    readonly query: ApiQuery<T>;
    readonly children: (data: T) => ReactNode;
  },
) {
  const { t } = useTranslation('exam-session');
  const { data, problem, refresh } = props.query;
  const heading = useRef<HTMLHeadingElement>(null);
  useEffect(() => {
    window.scrollTo(0, 0);
    heading.current?.focus({ preventScroll: true });
  }, []);
  return (
    <div className="app-screen">
      <main className="app-page exam exam-report" id="main" tabIndex={-1}>
        <header className="app-page-header">
          <div>
            <p className="app-eyebrow">{props.overview.facts.title}</p>
            <h1 ref={heading} tabIndex={-1}>
              {props.title}
            </h1>
          </div>
          <div className="app-row">
            <ActionButton onPress={() => void refresh()}>{t('report.refresh')}</ActionButton>
            <LinkButton kind="quiet" href={hrefOfExamPage(props.classId)}>
              {t('report.back')}
            </LinkButton>
          </div>
        </header>
        <ApiErrorNotice problem={problem} />
        {data !== undefined && props.children(data)}
        {data === undefined && problem === null && <p role="status">{t('report.loading')}</p>}
      </main>
    </div>
  );
}

import { useTranslation } from 'react-i18next';
import { saveAndReloadPage } from '../platform/updates/new-build.ts';
import { ActionButton } from './controls/button.tsx';
import { CourseMapLink } from './course-map-link.tsx';
import { NoticePage } from './notice-page.tsx';
import { ReportProblemButton } from './problem/report-button.tsx';

interface CrashProps {
  readonly name: string;
  readonly problem: unknown;
  readonly onRetry: () => void;
}

/**
 * Reports that a view crashed without losing data, and offers a retry. It also offers a reload, because older
 * browsers do not retry a failed module download.
 */
export function CrashNotice(props: CrashProps) {
  const { t } = useTranslation('app');
  return (
    <div className="app-notice app-crash" data-kind="error" role="alert">
      <p>
        <strong>{t('crash.title', { view: props.name })}</strong>
      </p>
      <p>{t('crash.body')}</p>
      <p className="app-crash-detail">{detailOf(props.problem)}</p>
      <p>
        <ActionButton onPress={props.onRetry}>{t('crash.rebuild')}</ActionButton>{' '}
        <ActionButton onPress={() => void saveAndReloadPage()}>{t('crash.reload')}</ActionButton>{' '}
        <ReportProblemButton problem={{ error: props.problem }} />
      </p>
    </div>
  );
}

/** A full-page crash notice. */
export function CrashPage(props: CrashProps) {
  const { t } = useTranslation('app');
  return (
    <NoticePage
      tone="alarm"
      problem={{ error: props.problem }}
      title={t('crash.title', { view: props.name })}
      actions={
        <>
          <ActionButton kind="primary" onPress={() => void saveAndReloadPage()}>
            {t('crash.reload')}
          </ActionButton>
          <ActionButton onPress={props.onRetry}>{t('crash.rebuild')}</ActionButton>
          <CourseMapLink />
        </>
      }
    >
      <p role="alert">{t('crash.body')}</p>
      <p className="notice-problem app-crash-detail">{detailOf(props.problem)}</p>
    </NoticePage>
  );
}

function detailOf(problem: unknown): string {
  return problem instanceof Error ? problem.message : String(problem);
}

import { useTranslation } from 'react-i18next';
import type { Refused } from '../api/ask-server.ts';
import { errorText } from '../api/error-text.ts';
import { hrefOf } from '../routes/route.ts';
import { NoticePage } from '../shell/notice-page.tsx';

/** Shown when a class has been deleted or cannot be loaded. */
export function NoClass({ problem }: { readonly problem: Refused | null }) {
  const { t } = useTranslation('class');
  return (
    <NoticePage
      tone="warning"
      title={problem === null ? '' : errorText(problem, t)}
      actions={
        <a className="app-button" href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>
          {t('desk.back')}
        </a>
      }
    >
      {null}
    </NoticePage>
  );
}

import { useTranslation } from 'react-i18next';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { formatApiError } from '../../../platform/api/error-text.ts';
import { hrefOf } from '../../../platform/routes/route.ts';
import { LinkButton } from '../../../shell/controls/button.tsx';
import { NoticePage } from '../../../shell/notice-page.tsx';

/** Shown when a class has been deleted or cannot be loaded. */
export function ClassUnavailablePage({ problem }: { readonly problem: ApiError | null }) {
  const { t } = useTranslation('class');
  return (
    <NoticePage
      tone="warning"
      problem={{ error: `Class unavailable: ${problem?.code}` }}
      title={problem === null ? '' : formatApiError(problem, t)}
      actions={
        <LinkButton href={hrefOf({ screen: 'trainer', classId: null, view: 'desks' })}>
          {t('desk.back')}
        </LinkButton>
      }
    >
      {null}
    </NoticePage>
  );
}

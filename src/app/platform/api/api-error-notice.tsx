import { useTranslation } from 'react-i18next';
import type { ApiError } from './api-request.ts';
import { formatApiError } from './error-text.ts';

/** Shows and announces a failed request. Renders nothing if `problem` is null. */
export function ApiErrorNotice({ problem }: { readonly problem: ApiError | null }) {
  const { t } = useTranslation('class');
  if (problem === null) return null;
  return (
    <p className="app-notice" data-kind="error" role="alert">
      {formatApiError(problem, t)}
    </p>
  );
}

import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ApiError } from '../../platform/api/api-request.ts';
import { formatApiError } from '../../platform/api/error-text.ts';
import { useInstructorApi } from './instructor-api.ts';

/** A button that posts to the instructor API and shows any error. The page's polling shows the effect. */
export function ApiPostButton(props: {
  readonly label: string;
  /** Completes the accessible name when a table has one such button per row. */
  readonly subject?: string;
  readonly path: string;
  readonly body?: object;
  readonly kind?: 'primary';
}) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const [problem, setProblem] = useState<ApiError | null>(null);
  const post = async () => {
    const response = await api('POST', props.path, props.body ?? {});
    setProblem(response.ok ? null : response.error);
  };
  return (
    <>
      <button
        type="button"
        className="app-button"
        data-size="small"
        data-kind={props.kind}
        onClick={() => void post()}
      >
        {props.label}
        {props.subject !== undefined && <span className="u-hidden"> {props.subject}</span>}
      </button>
      {problem !== null && <span role="alert">{formatApiError(problem, t)}</span>}
    </>
  );
}

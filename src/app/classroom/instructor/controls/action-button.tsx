import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ApiCall } from '#api';
import type { ApiError } from '../../../platform/api/api-request.ts';
import { formatApiError } from '../../../platform/api/error-text.ts';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { useInstructorApi } from '../data/instructor-api.ts';

/** A button that posts to the instructor API and shows any error. The page's polling shows the effect. */
export function ApiPostButton(props: {
  readonly label: string;
  /** Completes the accessible name when a table has one such button per row. */
  readonly subject?: string;
  readonly call: ApiCall;
  readonly kind?: 'primary';
}) {
  const { t } = useTranslation('class');
  const api = useInstructorApi();
  const [problem, setProblem] = useState<ApiError | null>(null);
  const post = async () => {
    const response = await api(props.call);
    setProblem(response.ok ? null : response.error);
  };
  return (
    <>
      <ActionButton size="small" kind={props.kind} onPress={() => void post()}>
        {props.label}
        {props.subject !== undefined && <span className="u-hidden"> {props.subject}</span>}
      </ActionButton>
      {problem !== null && <span role="alert">{formatApiError(problem, t)}</span>}
    </>
  );
}

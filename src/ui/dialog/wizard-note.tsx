import { createContext, type ReactNode, use } from 'react';
import { Icon } from '../icon/icon.tsx';

/** Whether the enclosing wizard page should display its validation error. */
export const ComplaintContext = createContext(true);

/**
 * Shows why the wizard cannot continue, in a live region below the fields. The message appears only after the
 * user has touched the fields or pressed Next, so that a page never opens with an error.
 */
export function WizardNote({ reason }: { reason: string | undefined }): ReactNode {
  const isTime = use(ComplaintContext);
  return (
    <p className="c-wizard-note" aria-live="polite">
      {isTime && reason ? (
        <>
          <Icon name="event-error" />
          <span>{reason}</span>
        </>
      ) : null}
    </p>
  );
}

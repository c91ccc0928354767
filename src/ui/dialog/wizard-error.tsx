import { createContext, type ReactNode, use } from 'react';
import { Icon } from '../icon/icon.tsx';

/** Whether the enclosing wizard page should display its validation error. */
export const ShowValidationContext = createContext(true);

/**
 * Shows why the wizard cannot continue, in a live region below the fields. On a page that has fields, the
 * message appears only after the user has touched them or pressed Next.
 */
export function WizardError({ reason }: { reason: string | undefined }): ReactNode {
  const showValidation = use(ShowValidationContext);
  return (
    <p className="c-wizard-note" aria-live="polite">
      {showValidation && reason ? (
        <>
          <Icon name="event-error" />
          <span>{reason}</span>
        </>
      ) : null}
    </p>
  );
}

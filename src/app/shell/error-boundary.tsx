import type { ReactNode } from 'react';
import { CrashBoundary } from '#ui';
import { CrashNotice, CrashPage } from './crash-notice.tsx';

interface Props {
  /** The view's display name, used in the error message. */
  readonly name: string;
  readonly children: ReactNode;
  /** Whether the view is the whole screen. */
  readonly isPage?: boolean;
  /** Called once per crash with the error. */
  readonly onCrash?: (problem: unknown) => void;
}

/** Catches rendering errors and shows a localized message with a retry button. */
export function ErrorBoundary({ name, children, isPage, onCrash }: Props) {
  const Crash = isPage === true ? CrashPage : CrashNotice;
  return (
    <CrashBoundary
      onCrash={onCrash}
      fallback={(retry, problem) => <Crash name={name} problem={problem} onRetry={retry} />}
    >
      {children}
    </CrashBoundary>
  );
}

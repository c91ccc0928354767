import type { ReactNode } from 'react';

/** A wizard page. The caller stores its field values, so they are preserved when the user goes back. */
export interface WizardPage<Id extends string = string> {
  readonly id: Id;
  /** `welcome` and `finish` pages have an illustration on the left. `interior` pages have a header. */
  readonly kind?: 'welcome' | 'interior' | 'finish';
  readonly title: string;
  readonly subtitle?: string;
  readonly content: ReactNode;
  /** Whether Next (or Finish) is enabled. Defaults to true. */
  readonly canNext?: boolean;
  /** Why Next (or Finish) is disabled. */
  readonly nextDisabledReason?: string | undefined;
  /** Whether Back is enabled. Defaults to true, but Back is always disabled on the first page. */
  readonly canBack?: boolean;
  readonly canCancel?: boolean;
  /** Whether Back and Next skip this page because it does not currently apply. */
  readonly isSkipped?: boolean;
  /** Called when Next is pressed. Return false to stay on the page, for example to show a message box. */
  readonly onNext?: () => boolean | undefined;
}

/** Returns the page that Back or Next leads to, or null if there is none. */
export function findAdjacentPage<Id extends string>(
  pages: readonly WizardPage<Id>[],
  currentId: string,
  step: 1 | -1,
): WizardPage<Id> | null {
  let index = pages.findIndex((page) => page.id === currentId);
  if (index < 0) return null;
  for (index += step; index >= 0 && index < pages.length; index += step) {
    const page = pages[index];
    if (page !== undefined && page.isSkipped !== true) return page;
  }
  return null;
}

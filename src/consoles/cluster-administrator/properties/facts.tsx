import type { ReactNode } from 'react';
import { type FactLines, FactList } from '../../shared/facts.tsx';

/** A read-only list of labels and values on a property page. */
export function Facts({ lines }: { readonly lines: FactLines }): ReactNode {
  return <FactList className="wizard-facts" facts={lines} />;
}

import type { ReactNode } from 'react';
import { type LabelValuePairs, PropertyList } from '../../shared/property-list.tsx';

/** A read-only list of labels and values on a property page. */
export function ReadOnlyPropertyList({ lines }: { readonly lines: LabelValuePairs }): ReactNode {
  return <PropertyList className="wizard-facts" entries={lines} />;
}

import { createContext, useContext } from 'react';
import { invariant } from '#kernel';
import type { DescribedCluster } from '#levels';
import type { Draft } from './draft.ts';

export interface DescriptionForm {
  readonly draft: Draft;
  /** The values that the empty fields would take. */
  readonly defaults: DescribedCluster;
  /** `path` names the field that is being typed in. Its errors wait until the user leaves it. */
  change(draft: Draft, path?: string): void;
  listErrors(path: string): readonly string[];
}

export const DescriptionFormContext = createContext<DescriptionForm | null>(null);

export function useDescriptionForm(): DescriptionForm {
  const form = useContext(DescriptionFormContext);
  invariant(form !== null, 'the field is outside the form');
  return form;
}

import { useCallback, useReducer } from 'react';
import type { Command, Reason, Verdict } from '#domain';
import { translateReason } from './reason-text.ts';
import {
  reduceWizard,
  validateWizardPage,
  type WizardReducerAction,
  type WizardSpec,
  type WizardState,
} from './wizard-machine.ts';

/** A wizard's current state, actions and page validation. */
export interface WizardMachine<Fields, Page extends string> {
  readonly page: Page;
  readonly fields: Fields;
  readonly change: (fields: Partial<Fields>) => void;
  readonly goTo: (page: Page) => void;
  /** Returns why Next is disabled on a page, or null if it is enabled. */
  readonly validatePage: (page: Page) => Reason | null;
  /** Returns the `WizardPage` props that enable or disable Next. Only the current page is validated. */
  readonly gate: (page: Page) => {
    readonly canNext: boolean;
    readonly nextDisabledReason: string | undefined;
  };
}

/**
 * Manages a wizard's state and validates it as the user types. Back preserves input, and Cancel discards it.
 */
export function useWizardMachine<Fields, Page extends string>(
  spec: WizardSpec<Fields, Page>,
  create: () => WizardState<Fields, Page>,
  lastInputPage: (fields: Fields) => Page,
  query: (command: Command) => Verdict,
): WizardMachine<Fields, Page> {
  const [state, dispatch] = useReducer(
    reduceWizard as (
      state: WizardState<Fields, Page>,
      event: WizardReducerAction<Fields, Page>,
    ) => WizardState<Fields, Page>,
    undefined,
    create,
  );
  const change = useCallback((fields: Partial<Fields>) => dispatch({ type: 'change', fields }), []);
  const goTo = useCallback((page: Page) => dispatch({ type: 'page', page }), []);
  const validatePage = (page: Page) =>
    validateWizardPage(spec, { page, fields: state.fields }, lastInputPage(state.fields), query);
  return {
    page: state.page,
    fields: state.fields,
    change,
    goTo,
    validatePage,
    gate: (page) => {
      if (page !== state.page) return { canNext: false, nextDisabledReason: undefined };
      const rejection = validatePage(page);
      return {
        canNext: rejection === null,
        nextDisabledReason: rejection === null ? undefined : translateReason(rejection),
      };
    },
  };
}

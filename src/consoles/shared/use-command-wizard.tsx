import { useState } from 'react';
import type { Reason } from '#domain';
import { useRetainedState, WizardError, type WizardPage } from '#ui';
import { type Draft, useDraft } from './draft.ts';
import { translateReason } from './reason-text.ts';
import type { CommandRunner } from './use-commands.tsx';
import { validateWizardPage, type WizardSpec, type WizardState } from './wizard-machine.ts';

/** The state of a wizard that submits a single command. */
export interface CommandWizard<Fields, Page extends string> {
  readonly draft: Draft<Fields>;
  readonly page: Page;
  readonly goTo: (page: Page) => void;
  /** Returns why Next is disabled on a page, or null if it is enabled. */
  readonly validatePage: (page: Page) => Reason | null;
  /** Returns the `WizardPage` props that enable or disable Next. Only the current page is validated. */
  readonly gate: (page: Page) => {
    readonly canNext: boolean;
    readonly nextDisabledReason: string | undefined;
  };
  /** Adds `gate` to a page, and shows the validation error below the page's content. */
  readonly withValidation: (page: WizardPage<Page>) => WizardPage<Page>;
  /** Submits the command and returns whether the engine accepted it. */
  readonly submit: () => boolean;
}

/** Holds a wizard's draft and current page, and validates the draft as the user types. */
export function useCommandWizard<Fields extends object, Page extends string>(
  spec: WizardSpec<Fields, Page>,
  createState: () => WizardState<Fields, Page>,
  lastInputPage: (fields: Fields) => NoInfer<Page>,
  commands: CommandRunner,
): CommandWizard<Fields, Page> {
  const [initial] = useState(createState);
  const [page, goTo] = useRetainedState('commandWizard.page', initial.page);
  const draft = useDraft(initial.fields);
  const { fields } = draft;
  const validatePage = (id: Page) =>
    validateWizardPage(spec, { page: id, fields }, lastInputPage(fields), commands.query);
  const gate = (id: Page) => {
    if (id !== page) return { canNext: false, nextDisabledReason: undefined };
    const rejection = validatePage(id);
    return {
      canNext: rejection === null,
      nextDisabledReason: rejection === null ? undefined : translateReason(rejection),
    };
  };
  const withValidation = (base: WizardPage<Page>) => {
    const next = gate(base.id);
    const content = (
      <>
        {base.content}
        <WizardError reason={next.nextDisabledReason} />
      </>
    );
    return { ...base, ...next, content };
  };
  const submit = () => commands.submit(spec.buildCommand(fields)).ok;
  return { draft, page, goTo, validatePage, gate, withValidation, submit };
}

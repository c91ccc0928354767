import type { ReasonCode } from '#domain';
import { requireNames, type WizardSpec, type WizardState } from '../shared/wizard-machine.ts';
import { emptySetupForm, type SetupForm, setupCommand } from './setup-form.ts';

/** Exchange Setup's pages, in order. */
export const setupPages = [
  'welcome',
  'licence',
  'components',
  'account',
  'checks',
  'summary',
  'progress',
  'completion',
] as const;

export type SetupPage = (typeof setupPages)[number];

const componentCodes: readonly ReasonCode[] = [
  'exchange.pathNotLocal',
  'exchange.componentsMissing',
  'exchange.alreadyInstalled',
];

/** Only ForestPrep prompts for the first Exchange administrator (E-35). */
export const needsAccountPage = ({ action }: SetupForm): boolean => action === 'forestPrep';

/** Defines the Exchange Setup wizard for a server. */
export function createSetupWizardSpec(node: string): WizardSpec<SetupForm, SetupPage> {
  return {
    getPages: (form) =>
      needsAccountPage(form) ? setupPages : setupPages.filter((page) => page !== 'account'),
    buildCommand: (form) => setupCommand(form, node),
    findErrorPage: (reason) => {
      if (reason === 'account.unknown') return 'account';
      return componentCodes.includes(reason) ? 'components' : 'checks';
    },
    findMissingInput: (page, form) => (page === 'account' ? requireNames(form.administrator) : null),
  };
}

export const defaultSetupWizardState: WizardState<SetupForm, SetupPage> = {
  page: 'welcome',
  fields: emptySetupForm,
};

/** Returns the page to display. A running job forces the progress page, followed by the completion page. */
export function getVisiblePage(page: SetupPage, isRunning: boolean): SetupPage {
  if (isRunning) return 'progress';
  return page === 'progress' ? 'completion' : page;
}

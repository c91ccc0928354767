import type { ReasonCode } from '#domain';
import { validateRequiredNames, type WizardSpec, type WizardState } from '../shared/wizard-machine.ts';
import { buildExchangeSetupCommand, defaultExchangeSetupForm, type SetupForm } from './setup-form.ts';

/** Exchange Setup's pages, in order. */
export const exchangeSetupPageIds = [
  'welcome',
  'licence',
  'components',
  'account',
  'checks',
  'summary',
  'progress',
  'completion',
] as const;

export type ExchangeSetupPageId = (typeof exchangeSetupPageIds)[number];

const componentCodes: readonly ReasonCode[] = [
  'exchange.pathNotLocal',
  'exchange.componentsMissing',
  'exchange.alreadyInstalled',
];

/** Whether Setup prompts for the first Exchange administrator, which only ForestPrep does (E-35). */
export const needsAccountPage = ({ action }: SetupForm): boolean => action === 'forestPrep';

/** Defines the Exchange Setup wizard for a server. */
export function createSetupWizardSpec(node: string): WizardSpec<SetupForm, ExchangeSetupPageId> {
  return {
    getPages: (form) =>
      needsAccountPage(form)
        ? exchangeSetupPageIds
        : exchangeSetupPageIds.filter((page) => page !== 'account'),
    buildCommand: (form) => buildExchangeSetupCommand(form, node),
    findErrorPage: (reason) => {
      if (reason === 'account.unknown') return 'account';
      return componentCodes.includes(reason) ? 'components' : 'checks';
    },
    findMissingInput: (page, form) => (page === 'account' ? validateRequiredNames(form.administrator) : null),
  };
}

export const defaultSetupWizardState: WizardState<SetupForm, ExchangeSetupPageId> = {
  page: 'welcome',
  fields: defaultExchangeSetupForm,
};

/**
 * Returns the page to display. The progress page is forced while a job runs, then gives way to completion.
 */
export function getVisiblePage(page: ExchangeSetupPageId, isRunning: boolean): ExchangeSetupPageId {
  if (isRunning) return 'progress';
  return page === 'progress' ? 'completion' : page;
}

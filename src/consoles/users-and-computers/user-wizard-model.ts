import type { ReasonCode } from '#domain';
import type { WizardSpec, WizardState } from '../shared/wizard-machine.ts';
import { buildCreateUserCommand, emptyUserForm, type UserForm } from './user-form.ts';

/** The New User wizard's pages, in order. The mailbox page is shown only if an Exchange server exists. */
export const newUserPageIds = ['names', 'password', 'mailbox', 'summary'] as const;

export type NewUserPageId = (typeof newUserPageIds)[number];

const errorPages: Partial<Record<ReasonCode, NewUserPageId>> = {
  'password.tooShort': 'password',
  'account.wrongPassword': 'password',
  'server.unknown': 'mailbox',
};

/** Defines the New User wizard, which submits `createUser`. */
export const newUserWizardSpec: WizardSpec<UserForm, NewUserPageId> = {
  getPages: () => newUserPageIds,
  buildCommand: buildCreateUserCommand,
  findErrorPage: (reason) => errorPages[reason] ?? 'names',
  findMissingInput: () => null,
};

export const initialUserWizardState: WizardState<UserForm, NewUserPageId> = {
  page: 'names',
  fields: emptyUserForm,
};

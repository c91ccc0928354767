import type { ReasonCode } from '#domain';
import type { WizardSpec, WizardState } from '../shared/wizard-machine.ts';
import { buildCreateUserCommand, emptyUserForm, type UserForm } from './user-form.ts';

/** The New User wizard's pages, in order. */
export const newUserPageIds = ['names', 'password', 'summary'] as const;

export type NewUserPageId = (typeof newUserPageIds)[number];

const passwordCodes: readonly ReasonCode[] = ['password.tooShort', 'account.wrongPassword'];

/** Defines the New User wizard, which submits `createUser`. */
export const newUserWizardSpec: WizardSpec<UserForm, NewUserPageId> = {
  getPages: () => newUserPageIds,
  buildCommand: buildCreateUserCommand,
  findErrorPage: (reason) => (passwordCodes.includes(reason) ? 'password' : 'names'),
  findMissingInput: () => null,
};

export const initialUserWizardState: WizardState<UserForm, NewUserPageId> = {
  page: 'names',
  fields: emptyUserForm,
};

import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeWindowsPath } from '#content';
import type { World } from '#domain';
import { findNodeByName, loggedOnUser, qualifiedUserName } from '#domain/selectors';
import { translate } from '#i18n';
import { ComboBox } from '#ui';
import type { Draft } from '../shared/draft.ts';
import { formatPrincipal, listAccountsAndAdminGroups, toStoredPrincipalName } from '../shared/principals.ts';
import type { WizardState } from '../shared/wizard-machine.ts';
import type { SetupForm } from './setup-form.ts';
import { defaultSetupWizardState, type ExchangeSetupPageId, needsAccountPage } from './setup-wizard-model.ts';

export interface AccountPageProps extends Draft<SetupForm> {
  readonly world: World;
}

/** Returns Setup's initial state, with the logged-on user proposed as the Exchange administrator. */
export function createSetupWizardState(
  world: World,
  node: string,
): WizardState<SetupForm, ExchangeSetupPageId> {
  const computer = findNodeByName(world, node);
  const user = computer === undefined ? null : loggedOnUser(computer);
  const administrator = user === null ? '' : qualifiedUserName(world, user);
  return {
    ...defaultSetupWizardState,
    fields: {
      ...defaultSetupWizardState.fields,
      administrator,
      path: localizeWindowsPath(defaultSetupWizardState.fields.path, translate),
    },
  };
}

/**
 * Returns the display name of the account that ForestPrep will make Exchange Full Administrator (E-35), or
 * null if the action is not ForestPrep or the forest is already prepared.
 */
export function getProposedFullAdministrator(world: World, form: SetupForm): string | null {
  if (!needsAccountPage(form) || world.directory.forestPrepared) return null;
  return formatPrincipal(world, toStoredPrincipalName(world, form.administrator));
}

/** The page for choosing the account that ForestPrep makes the first Exchange Full Administrator (E-35). */
export function ForestPrepAccountPage({ world, bind }: AccountPageProps): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  return (
    <div className="k-stack">
      <p>{t('setup.accountText')}</p>
      <ComboBox
        label={t('setup.accountName')}
        options={listAccountsAndAdminGroups(world).map((name) => ({
          id: name,
          label: formatPrincipal(world, name),
        }))}
        {...bind('administrator')}
      />
    </div>
  );
}

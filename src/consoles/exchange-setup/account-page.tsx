import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import { ownPath } from '#content';
import type { World } from '#domain';
import { loggedOnUser, nodeNamed, qualifiedName } from '#domain/selectors';
import { translate } from '#i18n';
import { ComboBox } from '#ui';
import { domainPrincipals, shownPrincipal, typedPrincipal } from '../shared/principals.ts';
import type { WizardState } from '../shared/wizard-machine.ts';
import type { SetupForm } from './setup-form.ts';
import { asksForAccount, newSetup, type SetupPage } from './setup-wizard-model.ts';

export interface AccountPageProps {
  readonly world: World;
  readonly form: SetupForm;
  readonly onChange: (patch: Partial<SetupForm>) => void;
}

/** Returns Setup's initial state, with the logged-on user proposed as the Exchange administrator. */
export function setupAt(world: World, node: string): WizardState<SetupForm, SetupPage> {
  const computer = nodeNamed(world, node);
  const user = computer === undefined ? null : loggedOnUser(computer);
  const administrator = user === null ? '' : qualifiedName(world, user);
  return {
    ...newSetup,
    fields: { ...newSetup.fields, administrator, path: ownPath(newSetup.fields.path, translate) },
  };
}

/**
 * Returns the account that ForestPrep will make Exchange Full Administrator, or null if there is none (E-35).
 */
export function firstAdministrator(world: World, form: SetupForm): string | null {
  if (!asksForAccount(form) || world.directory.forestPrepared) return null;
  return shownPrincipal(world, typedPrincipal(world, form.administrator));
}

/** The page for choosing the account that ForestPrep makes the first Exchange Full Administrator (E-35). */
export function AccountPage({ world, form, onChange }: AccountPageProps): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  return (
    <div className="k-stack">
      <p>{t('setup.accountText')}</p>
      <ComboBox
        label={t('setup.accountName')}
        options={domainPrincipals(world).map((name) => ({ id: name, label: shownPrincipal(world, name) }))}
        value={form.administrator}
        onChange={(administrator) => onChange({ administrator })}
      />
    </div>
  );
}

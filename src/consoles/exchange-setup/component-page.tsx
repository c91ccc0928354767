import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, ExchangeComponent, Reason } from '#domain';
import { Select, TextField, WizardError } from '#ui';
import { translateReason } from '../shared/reason-text.ts';
import {
  getActionLabelKey,
  getComponentActionLabelKey,
  isInstallAction,
  listSetupActions,
  type SetupForm,
  setupComponents,
  withComponentSelection,
  withSetupAction,
} from './setup-form.ts';

export interface ComponentPageProps {
  readonly form: SetupForm;
  readonly onChange: (form: SetupForm) => void;
  /** The page's validation error, if any. A path error is shown next to the path field. */
  readonly rejection: Reason | null;
  readonly computer: ComputerNode | undefined;
}

/** Returns the action that Setup will take for a component. */
function componentAction(form: SetupForm, component: ExchangeComponent): 'install' | 'remove' | 'none' {
  if (form.action === 'remove') return 'remove';
  return isInstallAction(form) && form.chosen.includes(component) ? 'install' : 'none';
}

/** The Component Selection page, which sets each component's action and the installation path (E-3). */
export function ComponentPage({ form, onChange, rejection, computer }: ComponentPageProps): ReactNode {
  const { t } = useTranslation('consoles-exchange');
  const isPathError = rejection?.reason === 'exchange.pathNotLocal';
  const errorText = rejection === null ? undefined : translateReason(rejection);
  return (
    <div className="k-stack">
      <table className="k-components">
        <caption className="u-hidden">{t('setup.componentList')}</caption>
        <thead>
          <tr>
            <th scope="col">{t('setup.column.action')}</th>
            <th scope="col">{t('setup.column.component')}</th>
          </tr>
        </thead>
        <tbody>
          <tr>
            <td>
              <Select
                label={t('setup.actionFor', { component: t('setup.root') })}
                labelPlacement="hidden"
                value={form.action}
                onChange={(action) => onChange(withSetupAction(form, action))}
                options={listSetupActions(computer).map((id) => ({
                  id,
                  label: t(`setup.action.${getActionLabelKey(id, computer)}`),
                }))}
              />
            </td>
            <th scope="row">{t('setup.root')}</th>
          </tr>
          {setupComponents.map((component) => (
            <tr key={component} className="k-child">
              <td>
                <Select
                  label={t('setup.actionFor', { component: t(`setup.component.${component}`) })}
                  labelPlacement="hidden"
                  isDisabled={form.action !== 'custom'}
                  value={componentAction(form, component)}
                  onChange={(action) =>
                    onChange(withComponentSelection(form, component, action === 'install'))
                  }
                  options={[
                    { id: 'install', label: t(`setup.action.${getComponentActionLabelKey(computer)}`) },
                    { id: 'none', label: t('setup.action.none') },
                    ...(form.action === 'remove' ? [{ id: 'remove', label: t('setup.action.remove') }] : []),
                  ]}
                />
              </td>
              <th scope="row">{t(`setup.component.${component}`)}</th>
            </tr>
          ))}
        </tbody>
      </table>
      {isInstallAction(form) ? null : (
        <p className="k-note">
          {t(`setup.actionNote.${form.action as 'remove' | 'forestPrep' | 'domainPrep'}`)}
        </p>
      )}
      <TextField
        label={t('setup.path')}
        value={form.path}
        onChange={(path) => onChange({ ...form, path })}
        error={isPathError ? errorText : undefined}
        isMono
        isDisabled={!isInstallAction(form)}
      />
      <WizardError reason={isPathError ? undefined : errorText} />
    </div>
  );
}

import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode, WindowsComponent } from '#domain';
import { CheckBox } from '#ui';
import { describeExchangeVersion } from '../shared/exchange-version.ts';
import { areExchangePrerequisitesInstalled, componentGroups, toggleComponent } from './component-choice.ts';

export interface ComponentSelectionPageProps {
  readonly node: ComputerNode;
  readonly chosen: readonly WindowsComponent[];
  readonly onChange: (chosen: readonly WindowsComponent[]) => void;
}

/** Lists the components by group, with descriptions. Installed components are selected and disabled. */
export function ComponentSelectionPage({ node, chosen, onChange }: ComponentSelectionPageProps): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'values']);
  const { exchange, windowsComponents: installed } = node;
  return (
    <div className="k-stack">
      {exchange === null ? null : (
        <p>
          {t(exchange.partlyUpdated === true ? 'components.exchangeIncomplete' : 'components.exchange', {
            version: describeExchangeVersion(exchange),
          })}
        </p>
      )}
      <p>
        {areExchangePrerequisitesInstalled(node)
          ? t('components.allInstalled', { node: node.name })
          : t('components.hint')}
      </p>
      <div className="k-paper c-sunken k-stack">
        {componentGroups.map(({ id, components }) => (
          <fieldset className="k-ticks" key={id}>
            <legend>{t(`components.group.${id}`)}</legend>
            {components.map((component) => (
              <div key={component} className="k-component">
                <CheckBox
                  isChecked={installed.includes(component) || chosen.includes(component)}
                  isDisabled={installed.includes(component)}
                  reason={t('components.installed')}
                  onChange={(isSelected) => onChange(toggleComponent(chosen, component, isSelected))}
                >
                  {t(`values:windowsComponent.${component}`)}
                </CheckBox>
                <p className="k-note">{t(`components.description.${component}`)}</p>
              </div>
            ))}
          </fieldset>
        ))}
      </div>
      <p className="k-note">{t('components.keep')}</p>
    </div>
  );
}

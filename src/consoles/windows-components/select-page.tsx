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
  const { t } = useTranslation('consoles-windows');
  const { exchange } = node;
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
              <ComponentBox
                key={component}
                component={component}
                isInstalled={node.windowsComponents.includes(component)}
                isSelected={chosen.includes(component)}
                onChange={(isSelected) => onChange(toggleComponent(chosen, component, isSelected))}
              />
            ))}
          </fieldset>
        ))}
      </div>
      <p className="k-note">{t('components.keep')}</p>
    </div>
  );
}

function ComponentBox({
  component,
  isInstalled,
  isSelected,
  onChange,
}: {
  component: WindowsComponent;
  isInstalled: boolean;
  isSelected: boolean;
  onChange: (isSelected: boolean) => void;
}): ReactNode {
  const { t } = useTranslation(['consoles-windows', 'values']);
  return (
    <div className="k-component">
      <CheckBox
        isChecked={isInstalled || isSelected}
        isDisabled={isInstalled}
        reason={isInstalled ? t('components.installed') : undefined}
        onChange={onChange}
      >
        {t(`values:windowsComponent.${component}`)}
      </CheckBox>
      <p className="k-note">{t(`components.description.${component}`)}</p>
    </div>
  );
}

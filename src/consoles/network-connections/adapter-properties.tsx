import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode } from '#domain';
import { CheckBox, PropertySheet } from '#ui';
import type { CommandRunner } from '../shared/use-commands.tsx';

interface AdapterPropertiesProps {
  readonly computer: ComputerNode;
  readonly device: string;
  readonly commands: CommandRunner;
  readonly onClose: () => void;
}

/** The network driver's Advanced tab, where you can turn off the offloading that Windows SP2 enables (K-47). */
export function AdapterProperties({
  computer,
  device,
  commands,
  onClose,
}: AdapterPropertiesProps): ReactNode {
  const { t } = useTranslation('consoles-windows');
  const { name: node, offloading, servicePack } = computer;
  const [isAllowed, setAllowed] = useState(offloading === undefined);
  const isChanged = !isAllowed && offloading === undefined;
  const status = offloading ?? (servicePack === 2 ? 'on' : 'unused');
  return (
    <PropertySheet
      title={t('properties.of', { name: device })}
      onOk={() => (!isChanged || commands.submitAndWarn({ type: 'disableOffloading', node }).ok) && onClose()}
      onCancel={onClose}
      tabs={[
        {
          id: 'advanced',
          label: t('network.adapter.advanced'),
          content: (
            <div className="k-stack">
              <CheckBox isChecked={isAllowed} onChange={setAllowed} isDisabled={offloading !== undefined}>
                {t('network.adapter.offloading')}
              </CheckBox>
              <p className="k-status">{t(`network.adapter.status.${status}`, { node })}</p>
              <p className="k-note">{t('network.adapter.note', { node })}</p>
            </div>
          ),
        },
      ]}
    />
  );
}

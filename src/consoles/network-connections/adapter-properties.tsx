import { type ReactNode, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { ComputerNode } from '#domain';
import { CheckBox } from '#ui';
import { CommandSheet, type ConsoleDialogProps } from '../shared/command-dialogs.tsx';

interface AdapterPropertiesProps extends ConsoleDialogProps {
  readonly computer: ComputerNode;
  readonly device: string;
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
    <CommandSheet
      title={t('properties.of', { name: device })}
      validation="onSubmit"
      showsWarnings
      commands={commands}
      changes={isChanged ? [{ type: 'disableOffloading', node }] : []}
      onClose={onClose}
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

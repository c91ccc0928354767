import type { ReactNode } from 'react';
import { useTranslation } from 'react-i18next';
import type { World } from '#domain';
import { findNodeByName, listNicLoads } from '#domain/selectors';
import { formatNumber } from '#i18n';
import { Button, Dialog, TabPages } from '#ui';
import { type LabelValuePairs, PropertyGroup } from '../shared/property-list.tsx';
import type { ConnectionRow } from './connection-list.ts';

export interface ConnectionStatusProps {
  readonly world: World;
  readonly node: string;
  readonly row: ConnectionRow;
  readonly onProperties: () => void;
  readonly onDisable: () => void;
  readonly onRepair: () => void;
  readonly onClose: () => void;
}

/** Shows the speed and IP configuration of a connection that has a link. */
export function ConnectionStatusDialog(props: ConnectionStatusProps): ReactNode {
  const { world, node, row, onClose } = props;
  const { t } = useTranslation(['consoles-windows', 'ui']);
  const { nic } = row;
  const computer = findNodeByName(world, node);
  const loads = computer === undefined ? [] : listNicLoads(world, computer);
  const speed = loads.find(({ id }) => id === nic.id)?.speedMbps ?? null;
  const general: LabelValuePairs = [
    [t('network.state.status'), t(`network.status.${row.status}`)],
    [
      t('network.state.speed'),
      speed === null ? '-' : t('network.state.mbps', { speed: formatNumber(speed, 1) }),
    ],
  ];
  const support: LabelValuePairs = [
    [t('network.state.type'), t(nic.address === '' ? 'network.state.dhcp' : 'network.state.manual')],
    [t('network.tcpip.address'), nic.address],
    [t('network.tcpip.mask'), nic.mask],
    [t('network.tcpip.gateway'), nic.gateway],
  ];
  return (
    <Dialog
      title={t('network.state.title', { name: nic.name })}
      width={26}
      onClose={onClose}
      buttons={<Button onPress={onClose}>{t('ui:button.close')}</Button>}
    >
      <TabPages
        label={t('network.state.title', { name: nic.name })}
        areStacked
        tabs={[
          {
            id: 'general',
            label: t('network.properties.tab'),
            content: (
              <div className="k-stack">
                <PropertyGroup className="k-pairs" label={t('network.state.connection')} entries={general} />
                <div className="k-row">
                  <Button onPress={props.onProperties}>{t('network.menu.properties')}</Button>
                  <Button onPress={props.onDisable}>{t('network.menu.disable')}</Button>
                </div>
              </div>
            ),
          },
          {
            id: 'support',
            label: t('network.state.support'),
            content: (
              <div className="k-stack">
                <PropertyGroup
                  className="k-pairs"
                  label={t('network.state.internetProtocol')}
                  entries={support}
                />
                <div className="k-row">
                  <Button onPress={props.onRepair}>{t('network.menu.repair')}</Button>
                </div>
              </div>
            ),
          },
        ]}
      />
    </Dialog>
  );
}

import { useTranslation } from 'react-i18next';
import type { Port, PortId, World } from '#domain';
import { cableStatusAtPort } from '#domain/selectors';
import type { Session } from '#session';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { findConnectedPort, unplugCable } from '../../rack-room/hardware-commands.ts';
import { formatPortName, getLinkStateTextKeys, getWindowsConnectionName } from '../../rack-room/port-text.ts';
import { CellButton } from './cell-button.tsx';

/** A port's row in the wiring list, with its cable destination, link state and actions. */
export function PortRow(props: {
  readonly session: Session;
  readonly world: World;
  readonly port: Port;
  readonly onConnect: (port: PortId) => void;
  readonly onShow: ((port: PortId) => void) | undefined;
}) {
  const { t } = useTranslation('room');
  const { session, world, port, onShow } = props;
  const other = findConnectedPort(world, port.id);
  const name = formatPortName(world, port.id);
  const connection = getWindowsConnectionName(world, port.id);
  const isPower = port.portKind === 'inlet' || port.portKind === 'outlet';
  const link = cableStatusAtPort(world, port.id);
  return (
    <tr data-port={port.id}>
      <th scope="row" tabIndex={-1} data-cell="">
        <span className="u-hidden">{name}</span>
        <span aria-hidden="true">{port.label}</span>
        {connection !== null && (
          <span className="wiring-connection"> {t('wiring.connection', { name: connection })}</span>
        )}
      </th>
      <td tabIndex={-1} data-cell="">
        {other === null ? (
          <span className="wiring-free">{t('wiring.empty')}</span>
        ) : (
          formatPortName(world, other)
        )}
      </td>
      <td tabIndex={-1} data-cell="" className="wiring-link" data-link={link}>
        {t(`wiring.${getLinkStateTextKeys(isPower)[link]}`)}
      </td>
      <td>
        <CellButton
          label={
            other === null
              ? t('wiring.connectNamed', { port: name })
              : t('wiring.disconnectNamed', { port: name })
          }
          onPress={() => (other === null ? props.onConnect(port.id) : unplugCable(session, port.id))}
          text={other === null ? t('wiring.connect') : t('wiring.disconnect')}
        />
      </td>
      <td>
        {onShow !== undefined && (
          <ActionButton
            size="small"
            kind="quiet"
            tabIndex={-1}
            data-cell=""
            aria-label={t('wiring.showNamed', { port: name })}
            onPress={() => onShow(port.id)}
          >
            {t('wiring.show')}
          </ActionButton>
        )}
      </td>
    </tr>
  );
}

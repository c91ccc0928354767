import { useTranslation } from 'react-i18next';
import type { Port, PortId, World } from '#domain';
import { cableStatusAtPort, findPart, getPartLed, type Part } from '#domain/selectors';
import { formatPortName } from '#report';
import type { Session } from '#session';
import { findConnectedPort, unplugCable } from '../../rack-room/hardware-commands.ts';
import { getPartAction } from '../../rack-room/part-action.ts';
import { getLinkStateTextKeys, getWindowsConnectionName } from '../../rack-room/port-text.ts';
import { LedText } from '../repair/led-text.tsx';
import { CellButton } from './cell-button.tsx';
import { PartTag } from './part-row.tsx';

/** A port's row in the wiring list, with its cable destination, link state and actions. */
export function PortRow(props: {
  readonly session: Session;
  readonly world: World;
  readonly port: Port;
  readonly showsInternals: boolean;
  readonly onConnect: (port: PortId) => void;
  readonly onInstall: (part: Part) => void;
  readonly onShow: ((port: PortId) => void) | undefined;
}) {
  const { t } = useTranslation('room');
  const { session, world, port, onShow } = props;
  const other = findConnectedPort(world, port.id);
  const name = formatPortName(world, port.id);
  const connection = getWindowsConnectionName(world, port.id);
  const cable = findPart(world, `${port.id}/cable`);
  const cableAction = cable && getPartAction(session, world, cable, () => props.onInstall(cable));
  return (
    <tr data-port={port.id} data-part={cable?.name}>
      <th scope="row" tabIndex={-1} data-cell="">
        <span className="u-hidden">{name}</span>
        <span aria-hidden="true">{port.label}</span>
        {connection !== null && (
          <span className="wiring-connection"> {t('wiring.connection', { name: connection })}</span>
        )}
      </th>
      <td tabIndex={-1} data-cell="">
        {other === null ? <FreePort world={world} port={port} /> : formatPortName(world, other)}
        {cable !== undefined && <PartTag world={world} part={cable} />}
      </td>
      <LinkCell world={world} port={port} showsInternals={props.showsInternals} />
      <td>
        <span className="wiring-actions">
          <CellButton
            label={t(other === null ? 'wiring.connectNamed' : 'wiring.disconnectNamed', { port: name })}
            onPress={() => (other === null ? props.onConnect(port.id) : unplugCable(session, port.id))}
            text={other === null ? t('wiring.connect') : t('wiring.disconnect')}
          />
          {cableAction && <CellButton className="wiring-repair" {...cableAction} />}
        </span>
      </td>
      <td>
        {onShow !== undefined && (
          <CellButton
            kind="quiet"
            label={t('wiring.showNamed', { port: name })}
            onPress={() => onShow(port.id)}
            text={t('wiring.show')}
          />
        )}
      </td>
    </tr>
  );
}

/** Mentions a loose cable, because connecting the port would reuse it. */
function FreePort({ world, port: { id, looseCable } }: { readonly world: World; readonly port: Port }) {
  const { t } = useTranslation('room');
  if (looseCable === undefined) return <span className="wiring-free">{t('wiring.empty')}</span>;
  const { hangsFrom, pulledFrom, isBeingInstalled } = looseCable;
  const key = isBeingInstalled ? 'newCable' : id === hangsFrom ? 'hangingCable' : 'looseCable';
  const other = formatPortName(world, id === hangsFrom ? pulledFrom : hangsFrom);
  return <span className="wiring-free">{t(`repair.${key}`, { port: other })}</span>;
}

/** Without internals, the cell gives only the color of the port's LED. An outlet has none. */
function LinkCell(props: { readonly world: World; readonly port: Port; readonly showsInternals: boolean }) {
  const { t } = useTranslation('room');
  const { world, port } = props;
  const isPower = port.portKind === 'inlet' || port.portKind === 'outlet';
  const link = cableStatusAtPort(world, port.id);
  if (props.showsInternals)
    return (
      <td tabIndex={-1} data-cell="" className="wiring-link" data-link={link}>
        {t(`wiring.${getLinkStateTextKeys(isPower)[link]}`)}
      </td>
    );
  const supply = isPower ? findPart(world, port.id) : undefined;
  const linkLed = link === 'up' ? 'green' : 'off';
  const led = isPower ? supply && getPartLed(world, supply) : linkLed;
  return (
    <td tabIndex={-1} data-cell="">
      {led === undefined ? t('wiring.linkNone') : <LedText led={led} />}
    </td>
  );
}

import { useId, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PortId, World } from '#domain';
import { compatibleCableKinds, listPlugTargets } from '#domain/selectors';
import type { SelectedCableKind } from '#rack/model';
import type { Session } from '#session';
import { plugInCable } from '../../rack-room/hardware-commands.ts';
import { formatPortName } from '../../rack-room/port-text.ts';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';

/** Lets the user connect a cable from `port` to one of the compatible ports. */
export function ConnectDialog(props: {
  readonly session: Session;
  readonly world: World;
  readonly port: PortId;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['room', 'app']);
  const { session, world, port } = props;
  const id = useId();
  const [cable, setCable] = useState<SelectedCableKind>('auto');
  const [chosen, setChosen] = useState<PortId | ''>('');
  const targets = useMemo(
    () => listPlugTargets(world, port, cable).flatMap((other) => (other.verdict.ok ? [other.port] : [])),
    [world, port, cable],
  );
  const target = targets.find((other) => other === chosen) ?? targets[0];
  const kinds = compatibleCableKinds(world.entities.port[port]?.portKind ?? 'rj45');
  const connect = () => {
    if (target === undefined) return;
    props.onClose();
    plugInCable(session, port, target, cable);
  };
  return (
    <ModalDialog
      title={t('wiring.connectTitle', { port: formatPortName(world, port) })}
      onClose={props.onClose}
    >
      <form
        className="wiring-connect"
        onSubmit={(event) => {
          event.preventDefault();
          connect();
        }}
      >
        <label htmlFor={`${id}-targets`}>{t('wiring.targets')}</label>
        {targets.length === 0 ? (
          <p className="app-notice">{t('wiring.noTarget')}</p>
        ) : (
          <select
            id={`${id}-targets`}
            className="app-select wiring-targets"
            size={10}
            value={target ?? ''}
            onChange={(event) => setChosen(event.target.value as PortId)}
            onDoubleClick={connect}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return;
              event.preventDefault();
              connect();
            }}
          >
            {groupByDevice(world, targets).map(([device, ports]) => (
              <optgroup key={device} label={device}>
                {ports.map((other) => (
                  <option key={other} value={other}>
                    {formatPortName(world, other)}
                  </option>
                ))}
              </optgroup>
            ))}
          </select>
        )}
        <label htmlFor={`${id}-cable`}>{t('wiring.cableKind')}</label>
        <select
          id={`${id}-cable`}
          className="app-select"
          value={cable}
          onChange={(event) => setCable(event.target.value as SelectedCableKind)}
        >
          <option value="auto">{t('wiring.cableAuto')}</option>
          {kinds.map((kind) => (
            <option key={kind} value={kind}>
              {t(`rackTools.cable.${kind}`)}
            </option>
          ))}
        </select>
        <div className="app-row app-dialog-actions">
          <button type="button" className="app-button" onClick={props.onClose}>
            {t('app:shell.cancel')}
          </button>
          <button
            type="submit"
            className="app-button"
            data-kind="primary"
            aria-disabled={target === undefined}
          >
            {t('wiring.plugIn')}
          </button>
        </div>
      </form>
    </ModalDialog>
  );
}

function groupByDevice(
  world: World,
  ports: readonly PortId[],
): readonly (readonly [string, readonly PortId[]])[] {
  const groups = new Map<string, PortId[]>();
  for (const id of ports) {
    const port = world.entities.port[id];
    const device = port === undefined ? '' : (world.entities.device[port.device]?.name ?? '');
    groups.set(device, [...(groups.get(device) ?? []), id]);
  }
  return [...groups];
}

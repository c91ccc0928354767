import { useId, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PortId, World } from '#domain';
import { compatibleCableKinds, evaluatePlugCandidates } from '#domain/selectors';
import type { SelectedCableKind } from '#rack/model';
import type { Session } from '#session';
import { ModalDialog } from '../../../shell/confirm-dialog.tsx';
import { plugInCable } from '../../rack-room/hardware-commands.ts';
import { formatPortName } from '../../rack-room/port-text.ts';
import { DialogFormActions } from '../dialog-form-actions.tsx';

/** Lets the user connect a cable from `port` to one of the compatible ports. */
export function ConnectCableDialog(props: {
  readonly session: Session;
  readonly world: World;
  readonly port: PortId;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('room');
  const { session, world, port } = props;
  const id = useId();
  const [cable, setCable] = useState<SelectedCableKind>('auto');
  const [selectedPort, setSelectedPort] = useState<PortId | ''>('');
  const targets = useMemo(
    () =>
      evaluatePlugCandidates(world, port, cable).flatMap((other) => (other.verdict.ok ? [other.port] : [])),
    [world, port, cable],
  );
  const target = targets.find((other) => other === selectedPort) ?? targets[0];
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
            onChange={(event) => setSelectedPort(event.target.value as PortId)}
            onDoubleClick={connect}
            onKeyDown={(event) => {
              if (event.key !== 'Enter') return;
              event.preventDefault();
              connect();
            }}
          >
            {groupByDevice(world, targets).map(([device, ports]) => (
              <optgroup key={device} label={device}>
                {ports.map((port) => (
                  <option key={port} value={port}>
                    {formatPortName(world, port)}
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
        <DialogFormActions
          submitLabel={t('wiring.plugIn')}
          isDisabled={target === undefined}
          onCancel={props.onClose}
        />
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

import { useId, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PortId, World } from '#domain';
import { compatibleCableKinds, evaluatePlugCandidates } from '#domain/selectors';
import type { SelectedCableKind } from '#rack/model';
import type { Session } from '#session';
import { plugInCable } from '../../rack-room/hardware-commands.ts';
import { formatPortName } from '../../rack-room/port-text.ts';
import { ModalDialog } from '../../shell/confirm-dialog.tsx';

/** Lets the user connect a cable from `port` to one of the compatible ports. */
export function ConnectCableDialog(props: {
  readonly session: Session;
  readonly world: World;
  readonly port: PortId;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation(['room', 'app']);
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
          <TargetList
            id={`${id}-targets`}
            world={world}
            targets={targets}
            value={target}
            onChange={setSelectedPort}
            onConnect={connect}
          />
        )}
        <label htmlFor={`${id}-cable`}>{t('wiring.cableKind')}</label>
        <CableSelect id={`${id}-cable`} kinds={kinds} value={cable} onChange={setCable} />
        <DialogActions canConnect={target !== undefined} onClose={props.onClose} />
      </form>
    </ModalDialog>
  );
}

/** Lists the compatible ports by device. Pressing Enter or double-clicking connects the cable. */
function TargetList(props: {
  readonly id: string;
  readonly world: World;
  readonly targets: readonly PortId[];
  readonly value: PortId | undefined;
  readonly onChange: (port: PortId) => void;
  readonly onConnect: () => void;
}) {
  const { id, world, targets, value, onChange, onConnect } = props;
  return (
    <select
      id={id}
      className="app-select wiring-targets"
      size={10}
      value={value ?? ''}
      onChange={(event) => onChange(event.target.value as PortId)}
      onDoubleClick={onConnect}
      onKeyDown={(event) => {
        if (event.key !== 'Enter') return;
        event.preventDefault();
        onConnect();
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
  );
}

function CableSelect(props: {
  readonly id: string;
  readonly kinds: ReturnType<typeof compatibleCableKinds>;
  readonly value: SelectedCableKind;
  readonly onChange: (kind: SelectedCableKind) => void;
}) {
  const { t } = useTranslation('room');
  const { id, kinds, value, onChange } = props;
  return (
    <select
      id={id}
      className="app-select"
      value={value}
      onChange={(event) => onChange(event.target.value as SelectedCableKind)}
    >
      <option value="auto">{t('wiring.cableAuto')}</option>
      {kinds.map((kind) => (
        <option key={kind} value={kind}>
          {t(`rackTools.cable.${kind}`)}
        </option>
      ))}
    </select>
  );
}

function DialogActions(props: { readonly canConnect: boolean; readonly onClose: () => void }) {
  const { t } = useTranslation(['room', 'app']);
  return (
    <div className="app-row app-dialog-actions">
      <button type="button" className="app-button" onClick={props.onClose}>
        {t('app:shell.cancel')}
      </button>
      <button type="submit" className="app-button" data-kind="primary" aria-disabled={!props.canConnect}>
        {t('wiring.plugIn')}
      </button>
    </div>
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

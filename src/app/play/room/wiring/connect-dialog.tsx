import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { PortId, World } from '#domain';
import { compatibleCableKinds, evaluatePlugCandidates } from '#domain/selectors';
import { groupBy } from '#kernel';
import type { SelectedCableKind } from '#rack/model';
import { formatPortName } from '#report';
import type { Session } from '#session';
import { ModalForm } from '../../../shell/controls/dialog.tsx';
import { SelectField } from '../../../shell/controls/field.tsx';
import { plugInCable } from '../../rack-room/hardware-commands.ts';

/** Lets the user connect a cable from `port` to one of the compatible ports. */
export function ConnectCableDialog(props: {
  readonly session: Session;
  readonly world: World;
  readonly port: PortId;
  readonly onClose: () => void;
}) {
  const { t } = useTranslation('room');
  const { session, world, port } = props;
  const [cable, setCable] = useState<SelectedCableKind>('auto');
  // A loose cable goes back to where it was, which keeps a server on both of its power sources.
  const { hangsFrom, pulledFrom } = world.entities.port[port]?.looseCable ?? {};
  const [selectedPort, setSelectedPort] = useState<PortId | ''>(
    (port === hangsFrom ? pulledFrom : hangsFrom) ?? '',
  );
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
    <ModalForm
      title={t('wiring.connectTitle', { port: formatPortName(world, port) })}
      submitLabel={t('wiring.plugIn')}
      isSubmitDisabled={target === undefined}
      onSubmit={connect}
      onClose={props.onClose}
    >
      {target === undefined ? (
        <p className="app-notice">{t('wiring.noTarget')}</p>
      ) : (
        <SelectField
          className="wiring-targets"
          label={t('wiring.targets')}
          size={10}
          value={target}
          options={[...groupBy(targets, (id) => getDeviceName(world, id))].flatMap(([group, ports]) =>
            ports.map((id) => ({ id, label: formatPortName(world, id), group })),
          )}
          onChange={setSelectedPort}
          onDoubleClick={connect}
          onKeyDown={(event) => {
            if (event.key !== 'Enter') return;
            event.preventDefault();
            connect();
          }}
        />
      )}
      <SelectField
        label={t('wiring.cableKind')}
        value={cable}
        options={[
          { id: 'auto', label: t('wiring.cableAuto') },
          ...kinds.map((id) => ({ id, label: t(`rackTools.cable.${id}`) })),
        ]}
        onChange={setCable}
      />
    </ModalForm>
  );
}

function getDeviceName(world: World, id: PortId): string {
  const port = world.entities.port[id];
  return port === undefined ? '' : (world.entities.device[port.device]?.name ?? '');
}

import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Device, PortId, World, Zone } from '#domain';
import { listDevicePorts, listUnzonedAdapters } from '#domain/selectors';
import { formatPortName } from '#report';
import { ActionButton } from '../../../shell/controls/button.tsx';
import { CheckboxField } from '../../../shell/controls/choice.tsx';
import { TextInput } from '../../../shell/controls/input.tsx';
import { findConnectedPort } from '../../rack-room/hardware-commands.ts';
import type { DeviceSectionProps } from './section-props.ts';

const localPortName = (port: PortId): string => port.slice(port.indexOf('/') + 1);

/** Edits a Fibre Channel switch's zones (T-17). Changes take effect only when they are activated. */
export function ZoneEditor({ world, device, onSet }: DeviceSectionProps) {
  const { t } = useTranslation('room');
  const [zones, setZones] = useState<readonly Zone[]>(device.zones ?? []);
  const unzoned = listUnzonedAdapters(world, device).map(({ id }) => formatPortName(world, id));
  const activate = () =>
    onSet({
      type: 'setZones',
      device: device.name,
      zones: zones.map((zone) => ({ name: zone.name, ports: [...zone.ports] })),
    });
  return (
    <section className="parts-section" aria-labelledby="zones-title">
      <h3 id="zones-title">{t('parts.zonesTitle')}</h3>
      <p>{t(zones.length === 0 ? 'parts.zonesOpen' : 'parts.zonesLead')}</p>
      <p>{t(device.zonesByWwn ? 'parts.zoningByWwn' : 'parts.zoningByPort')}</p>
      {unzoned.length > 0 && (
        <p className="parts-problem">{t('parts.unzoned', { adapters: unzoned.join(', ') })}</p>
      )}
      {zones.map((zone, index) => (
        <ZoneFieldset
          // biome-ignore lint/suspicious/noArrayIndexKey: zones have no ID, and their names are editable
          key={index}
          world={world}
          device={device}
          number={index + 1}
          zone={zone}
          onChange={(changed) => setZones(zones.with(index, changed))}
          onDelete={() => setZones(zones.toSpliced(index, 1))}
        />
      ))}
      <div className="app-row">
        <ActionButton
          onPress={() =>
            setZones([...zones, { name: t('parts.zone', { number: zones.length + 1 }), ports: [] }])
          }
        >
          {t('parts.zoneAdd')}
        </ActionButton>
        <ActionButton kind="primary" onPress={activate}>
          {t('parts.zonesActivate')}
        </ActionButton>
      </div>
    </section>
  );
}

/** Edits one zone's name and member ports. */
function ZoneFieldset(props: {
  readonly world: World;
  readonly device: Device;
  readonly number: number;
  readonly zone: Zone;
  readonly onChange: (zone: Zone) => void;
  readonly onDelete: () => void;
}) {
  const { t } = useTranslation('room');
  const { world, device, number, zone, onChange } = props;
  const ports = listDevicePorts(world, device).filter(({ portKind }) => portKind === 'fc');
  const toggle = (port: string) =>
    onChange({
      ...zone,
      ports: zone.ports.includes(port) ? zone.ports.filter((each) => each !== port) : [...zone.ports, port],
    });
  return (
    <fieldset className="parts-set">
      <legend>{t('parts.zone', { number })}</legend>
      <TextInput
        aria-label={t('parts.zoneName', { number })}
        value={zone.name}
        onChange={(name) => onChange({ ...zone, name })}
      />
      <ActionButton
        size="small"
        aria-label={t('parts.zoneDeleteNamed', { zone: zone.name })}
        onPress={props.onDelete}
      >
        {t('parts.zoneDelete')}
      </ActionButton>
      <div className="parts-checks">
        {ports.map(({ id, label }) => {
          const other = findConnectedPort(world, id);
          return (
            <CheckboxField
              key={id}
              size="small"
              checked={zone.ports.includes(localPortName(id))}
              onChange={() => toggle(localPortName(id))}
            >
              {other === null ? label : `${label}: ${formatPortName(world, other)}`}
            </CheckboxField>
          );
        })}
      </div>
    </fieldset>
  );
}

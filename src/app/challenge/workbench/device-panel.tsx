import { useEffect, useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { DeviceId } from '#domain';
import { findPart, hasInputPower, rows } from '#domain/selectors';
import { listPowerLoads } from '#session';
import { getMarkedHardwareStore, getSelectionStore } from '../../game/selection.ts';
import { Card } from '../../shell/controls/card.tsx';
import { SelectField } from '../../shell/controls/field.tsx';
import { ToneIcon } from '../../shell/tone.tsx';
import { listDeviceCabling } from './cabling.ts';
import { DeviceEntry } from './device-entry.tsx';
import type { Workbench } from './workbench.ts';

/** Tracks the device whose cables are shown. It follows the selection in the racks, and each purchase. */
export function useChosenDevice({ session }: Workbench) {
  const [chosen, choose] = useState<DeviceId | null>(null);
  useEffect(() => {
    const selection = getSelectionStore(session);
    let known = new Set(rows(session.frame().world, 'device').map(({ id }) => id));
    const followSelection = () => {
      const [{ world }, selected] = [session.frame(), selection.get()];
      if (selected?.kind === 'device') choose(selected.id);
      else if (selected?.kind === 'node') choose(world.entities.node[selected.id]?.device ?? null);
      else choose((selected && findPart(world, selected.id)?.device) ?? null);
    };
    const stopFollowingPurchases = session.subscribe(({ world, jump }) => {
      const ids = rows(world, 'device').map(({ id }) => id);
      const added = ids.filter((id) => !known.has(id));
      known = new Set(ids);
      if (!jump && added.length === 1) choose(added[0] ?? null);
    });
    const stops = [selection.subscribe(followSelection), stopFollowingPurchases];
    return () => {
      for (const stop of stops) stop();
    };
  }, [session]);
  return { chosen, choose };
}

/** Shows the cables of one device, which is selected in the racks or, by keyboard, in a list. */
export function DevicePanel(props: {
  readonly bench: Workbench;
  readonly chosen: DeviceId | null;
  readonly onChoose: (device: DeviceId | null) => void;
}) {
  const { t } = useTranslation('challenge');
  const { bench, chosen } = props;
  const entries = useMemo(() => listDeviceCabling(bench.world), [bench]);
  const entry = entries.find(({ device }) => device.id === chosen);
  const unpowered = entries.flatMap(({ device }) =>
    hasInputPower(bench.world, device.id) ? [] : device.name,
  );
  useEffect(() => {
    getMarkedHardwareStore(bench.session).set({ devices: chosen === null ? [] : [chosen], cables: [] });
  }, [bench.session, chosen]);
  return (
    <Card
      as="section"
      className="challenge-card challenge-devices"
      aria-label={t('devices.title')}
      tabIndex={-1}
    >
      <SelectField<DeviceId | ''>
        className="challenge-field"
        label={t('devices.choose')}
        value={entry?.device.id ?? ''}
        options={[
          { id: '', label: t('devices.none') },
          ...entries.map(({ device }) => ({ id: device.id, label: device.name })),
        ]}
        onChange={(id) => props.onChoose(id === '' ? null : id)}
      />
      {unpowered.length > 0 && (
        <p className="challenge-unpowered" data-tone="alarm">
          <ToneIcon tone="alarm" />
          {t('devices.unpowered', { devices: unpowered.join(', ') })}
        </p>
      )}
      {entry === undefined ? (
        <p className="challenge-note">{t('devices.lead')}</p>
      ) : (
        <DeviceEntry
          key={entry.device.id}
          bench={bench}
          entry={entry}
          load={listPowerLoads(bench.world).find(({ source }) => source.id === chosen)}
          followers={entries.flatMap(({ device, template }) => (template === entry.device ? device : []))}
        />
      )}
    </Card>
  );
}

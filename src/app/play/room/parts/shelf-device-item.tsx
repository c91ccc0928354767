import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeEnumValue } from '#content';
import type { ShelfDevice } from '#domain';
import { isPowerSource, listFreeRackPositions } from '#domain/selectors';
import { translate } from '#i18n';
import { renderDeviceRearSvg } from '#rack/model';
import { InputField, SelectField } from '../../../shell/controls/field.tsx';
import { findFreeDeviceName, getDeviceNamePrefix } from '../../rack-room/device-names.ts';
import { formatPartSpecs } from './part-specs.ts';
import { InstallForm, ShelfEntry, type ShelfItemProps } from './shelf-entry.tsx';

/** A parts shelf entry for a device, with a form for choosing its name and rack position. */
export function ShelfDeviceItem(props: ShelfItemProps<ShelfDevice>) {
  const { t } = useTranslation('room');
  const { part, isChosen, onChoose } = props;
  return (
    <ShelfEntry
      name={localizeEnumValue('model', part.model, translate)}
      specs={formatPartSpecs(part, t)}
      certification={part.listing}
      remainingCount={part.left}
      picture={renderDeviceRearSvg(part.model)}
      isChosen={isChosen}
      onChoose={onChoose}
    >
      <InstallDeviceForm {...props} />
    </ShelfEntry>
  );
}

function InstallDeviceForm({ session, world, part, onDone }: ShelfItemProps<ShelfDevice>) {
  const { t } = useTranslation('room');
  // The labs write the names of power sources with a hyphen, as in UPS-A.
  const prefix = `${getDeviceNamePrefix(part)}${isPowerSource(part) ? '-' : ''}`;
  const [name, setName] = useState(() => findFreeDeviceName(world, prefix));
  const places = listFreeRackPositions(world, part);
  const [chosen, setChosen] = useState('');
  const keyOf = (place: { rack: string; unit: number }) => `${place.rack}${place.unit}`;
  const place = places.find((each) => keyOf(each) === chosen) ?? places[0];
  if (place === undefined) return <p className="parts-form app-notice">{t('parts.noPlace')}</p>;
  return (
    <InstallForm
      session={session}
      command={{ type: 'placeDevice', model: part.model, name, ...place }}
      submitLabel={t('parts.put')}
      onInstalled={() => onDone(t('parts.placed', { device: name, rack: place.rack, unit: place.unit }))}
    >
      <InputField label={t('parts.name')} autoFocus value={name} onChange={setName} />
      <SelectField
        label={t('parts.place')}
        value={keyOf(place)}
        options={places.map((each) => ({ id: keyOf(each), label: t('parts.placeAt', each) }))}
        onChange={setChosen}
      />
    </InstallForm>
  );
}

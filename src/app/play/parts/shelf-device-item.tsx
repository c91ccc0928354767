import { useId, useState } from 'react';
import { useTranslation } from 'react-i18next';
import { describeReason, localizeEnumValue } from '#content';
import type { Command, ShelfDevice, World } from '#domain';
import { findDeviceByName, listFreeRackPositions } from '#domain/selectors';
import { translate } from '#i18n';
import { renderDeviceRearSvg } from '#rack/model';
import type { Session } from '#session';
import { submitWithFeedback } from '../../rack-room/hardware-commands.ts';
import { formatPartSpecs } from './part-specs.ts';
import { ShelfEntry } from './shelf-entry.tsx';

interface ItemProps {
  readonly session: Session;
  readonly world: World;
  readonly part: ShelfDevice;
  readonly isChosen: boolean;
  readonly onChoose: () => void;
  /** Called with a confirmation message after the device is installed. */
  readonly onDone: (message: string) => void;
}

/** A parts shelf entry for a device, with a form for choosing its name and rack position. */
export function ShelfDeviceItem(props: ItemProps) {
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

const prefixes: Readonly<Record<ShelfDevice['deviceKind'], string>> = {
  server: 'NODE',
  domainController: 'DC',
  lanSwitch: 'LAN-SW',
  hub: 'HUB',
  fcSwitch: 'FC-SW',
  fcHub: 'FC-HUB',
  storageArray: 'ARRAY',
  powerStrip: 'PDU-',
  ups: 'UPS-',
};

/** Returns the first unused default name for this kind of device, such as `NODE3`. */
function freeName(world: World, { deviceKind }: ShelfDevice): string {
  let number = 1;
  while (findDeviceByName(world, `${prefixes[deviceKind]}${number}`) !== undefined) number += 1;
  return `${prefixes[deviceKind]}${number}`;
}

function InstallDeviceForm({ session, world, part, onDone }: ItemProps) {
  const { t } = useTranslation('room');
  const id = useId();
  const [name, setName] = useState(() => freeName(world, part));
  const places = listFreeRackPositions(world, part);
  const [chosen, setChosen] = useState('');
  const keyOf = (place: { rack: string; unit: number }) => `${place.rack}${place.unit}`;
  const place = places.find((each) => keyOf(each) === chosen) ?? places[0];
  if (place === undefined) return <p className="parts-form app-notice">{t('parts.noPlace')}</p>;
  const command: Command = { type: 'placeDevice', model: part.model, name, ...place };
  const verdict = session.query(command);
  return (
    <form
      className="parts-form"
      onSubmit={(event) => {
        event.preventDefault();
        if (!verdict.ok) return;
        if (submitWithFeedback(session, command).ok)
          onDone(t('parts.placed', { device: name, rack: place.rack, unit: place.unit }));
      }}
    >
      <label htmlFor={`${id}-name`}>{t('parts.name')}</label>
      {/* biome-ignore lint/a11y/noAutofocus: the user has just opened this form */}
      <input id={`${id}-name`} autoFocus value={name} onChange={(event) => setName(event.target.value)} />
      <label htmlFor={`${id}-place`}>{t('parts.place')}</label>
      <select
        id={`${id}-place`}
        className="app-select"
        value={keyOf(place)}
        onChange={(event) => setChosen(event.target.value)}
      >
        {places.map((each) => (
          <option key={keyOf(each)} value={keyOf(each)}>
            {t('parts.placeAt', each)}
          </option>
        ))}
      </select>
      <p className="parts-reason" role="status">
        {verdict.ok ? '' : describeReason(verdict, translate)}
      </p>
      <button type="submit" className="app-button" data-kind="primary" aria-disabled={!verdict.ok}>
        {t('parts.put')}
      </button>
    </form>
  );
}

import { useState } from 'react';
import { useTranslation } from 'react-i18next';
import { localizeEnumValue } from '#content';
import type { Device, ShelfCard, World } from '#domain';
import { rows } from '#domain/selectors';
import { translate } from '#i18n';
import { SelectField } from '../../../shell/controls/field.tsx';
import { InstallForm, ShelfEntry, type ShelfItemProps } from './shelf-entry.tsx';

/** A parts shelf entry for an expansion card, with a form for choosing its slot. */
export function ExpansionCardItem(props: ShelfItemProps<ShelfCard>) {
  const { t } = useTranslation('room');
  const { part, isChosen, onChoose } = props;
  return (
    <ShelfEntry
      name={localizeEnumValue('card', part.card, translate)}
      specs={t(`parts.cardFacts.${part.portKind}`)}
      certification={part.listing}
      remainingCount={part.left}
      isChosen={isChosen}
      onChoose={onChoose}
    >
      <InstallCardForm {...props} />
    </ShelfEntry>
  );
}

/** Returns the empty slots of all devices. */
function freeSlots(world: World): readonly { readonly device: Device; readonly slot: number }[] {
  return rows(world, 'device').flatMap((device) => {
    const taken = (device.cards ?? []).map(({ slot }) => slot);
    const slots = Array.from({ length: device.slots ?? 0 }, (_, index) => index + 1);
    return slots.filter((slot) => !taken.includes(slot)).map((slot) => ({ device, slot }));
  });
}

function InstallCardForm({ session, world, part, onDone }: ShelfItemProps<ShelfCard>) {
  const { t } = useTranslation('room');
  const slots = freeSlots(world);
  const [chosen, setChosen] = useState('');
  const keyOf = ({ device, slot }: { device: Device; slot: number }) => `${device.name} ${slot}`;
  const place = slots.find((each) => keyOf(each) === chosen) ?? slots[0];
  if (place === undefined) return <p className="parts-form app-notice">{t('parts.noSlot')}</p>;
  const { name } = place.device;
  return (
    <InstallForm
      session={session}
      command={{ type: 'fitCard', device: name, slot: place.slot, card: part.card }}
      submitLabel={t('parts.fit')}
      onInstalled={() => onDone(t('parts.fitted', { device: name, slot: place.slot }))}
    >
      <SelectField
        label={t('parts.slot')}
        autoFocus
        value={keyOf(place)}
        options={slots.map((each) => ({
          id: keyOf(each),
          label: t('parts.slotOf', { device: each.device.name, slot: each.slot }),
        }))}
        onChange={setChosen}
      />
    </InstallForm>
  );
}

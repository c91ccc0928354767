import { useMemo, useState } from 'react';
import { useTranslation } from 'react-i18next';
import type { Selection } from '#cluster-view';
import type { FaultOnTarget, World } from '#domain';
import { SelectField } from '../shell/controls/field.tsx';
import { formatPartTitle } from '../shell/part-title.ts';
import { type FaultOffer, listPartFaults } from './faults/fault-offers.ts';

const getPartName = ({ target }: FaultOnTarget): string => (target.kind === 'part' ? target.part : '');

/**
 * Lets the user choose the part that fails. Returns the field, and the offer once a part is chosen. A failed part
 * leaves the list and no other takes its place, so a double-click cannot fail two drives.
 */
export function useFaultPart(world: World, selection: Selection | null, offer: FaultOffer | undefined) {
  const { t } = useTranslation('sandbox');
  const [name, setName] = useState('');
  const fault = offer?.[0].target.kind === 'part' && selection?.kind !== 'part' ? offer[0].fault : undefined;
  const choices = useMemo(() => fault && listPartFaults(world, selection, fault), [world, selection, fault]);
  if (choices === undefined) return { offer, partField: null };
  const chosen = choices.find((one) => getPartName(one) === name);
  const partField = (
    <SelectField
      label={t('faults.part')}
      value={chosen === undefined ? '' : name}
      options={[
        ...(chosen === undefined ? [{ id: '', label: t('faults.choosePart') }] : []),
        ...choices.map(getPartName).map((id) => ({ id, label: formatPartTitle(id) })),
      ]}
      onChange={setName}
    />
  );
  return { offer: chosen && ([chosen] as const), partField };
}
